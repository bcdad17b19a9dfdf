// Runs a command while some system calls fail with EPERM.
//
//   restricted docker COMMAND...     denies the calls that the supervisor uses and Docker's default profile rejects
//   restricted nolinks COMMAND...    denies symbolic links, as Windows does without a privilege
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static void deny(unsigned call) {
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter)) {
        perror("cannot install a seccomp filter");
        exit(126);
    }
}

int main(int count, char **arguments) {
    if (count > 2 && !strcmp(arguments[1], "docker")) {
        deny(SYS_unshare);
        deny(SYS_personality);
        deny(SYS_pidfd_getfd);
    } else if (count > 2 && !strcmp(arguments[1], "nolinks")) {
#ifdef SYS_symlink
        deny(SYS_symlink);
#endif
        deny(SYS_symlinkat);
    } else {
        fputs("usage: restricted docker|nolinks COMMAND...\n", stderr);
        return 2;
    }
    execvp(arguments[2], arguments + 2);
    perror(arguments[2]);
    return 127;
}
