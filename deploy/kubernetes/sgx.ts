import type { Container, PodSpec, Volume, VolumeMount } from "kubernetes-types/core/v1.js";

/**
 * Gramine gets its quotes from Intel's `aesmd`, so every SGX pod runs one. The admission webhook of Intel's device
 * plugin gives `/dev/sgx_provision` to the container that this annotation names. It expects `aesmd` among the regular
 * containers. Otherwise it adds a `hostPath` volume, which the restricted pod security profile forbids.
 */
export const QUOTE_PROVIDER = { "sgx.intel.com/quote-provider": "aesmd" };

/** The resource request that makes the webhook give a container `/dev/sgx_enclave`. */
export const ENCLAVE_MEMORY = { "sgx.intel.com/epc": "512Ki" };

/** The directory of `aesmd`'s socket. The volume has the name that the webhook would use. */
export const AESMD_SOCKET: VolumeMount = { name: "aesmd-socket", mountPath: "/var/run/aesmd" };

export const SGX_VOLUMES: readonly Volume[] = [
  { name: AESMD_SOCKET.name, emptyDir: {} },
  { name: "pccs", configMap: { name: "pccs" } },
];

export const SGX_MACHINES: Pick<PodSpec, "nodeSelector" | "tolerations"> = {
  nodeSelector: { dcap: "true" },
  tolerations: [{ key: "dcap", operator: "Equal", value: "true", effect: "NoSchedule" }],
};

const AESM_DIRECTORY = "/opt/intel/sgx-aesm-service/aesm";

/** The command and files of the `aesmd` container. The SGX image includes the program. */
export const AESMD = {
  name: "aesmd",
  command: [`${AESM_DIRECTORY}/aesm_service`, "--no-daemon"],
  env: [
    { name: "AESM_PATH", value: AESM_DIRECTORY },
    { name: "LD_LIBRARY_PATH", value: AESM_DIRECTORY },
  ],
  volumeMounts: [
    AESMD_SOCKET,
    { name: "pccs", mountPath: "/etc/sgx_default_qcnl.conf", subPath: "sgx_default_qcnl.conf" },
  ],
} satisfies Container;
