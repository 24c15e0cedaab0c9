import { expect, test } from "vitest";
import { quizDueAt, quizPositions } from "./quiz-plan.ts";

const DAY_MS = 24 * 60 * 60 * 1000;

test("schedules the check immediately, then after a week, then at growing intervals", () => {
  expect(quizDueAt({ createdAt: 5 })).toBe(5);
  const distances: number[] = [];
  let provenAt = 0;
  for (let i = 0; i < 9; i++) {
    const due = quizDueAt({ createdAt: 0, provenAt });
    distances.push((due - provenAt) / DAY_MS);
    provenAt = due;
  }
  expect(distances).toEqual([7, 7, 14, 28, 56, 112, 224, 365, 365]);
});

test("asks for three words spread across the phrase", () => {
  for (const wordCount of [12, 16, 24]) {
    const positions = quizPositions(wordCount);
    expect(new Set(positions).size).toBe(3);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
    expect(positions.every((position) => position >= 1 && position <= wordCount)).toBe(true);
  }
});
