@rem npm scripts begin with exec, so that signals reach them and not a shell that waits. cmd.exe has no such command.
@%*
