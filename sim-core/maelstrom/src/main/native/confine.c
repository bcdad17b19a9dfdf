// Confines a process and its descendants, without privileges: Landlock limits its files and its signals, and a seccomp filter refuses the system calls
// that Landlock does not cover. The kernel enforces both, also for programs that do not use the C library.
#define _GNU_SOURCE
#include "confine.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// The headers of Debian 12 lack these, and the third member of the attributes of a ruleset.
#define ACCESS_TRUNCATE (1 << 14)
#define SCOPE_SIGNAL (1 << 1)
#define CALL_FCHMODAT2 452
#define CALL_SETXATTRAT 463
#define CALL_REMOVEXATTRAT 466
#define CALL_FILE_SETATTR 469

#define READ (LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)
// The only rights that a rule for a single file may have.
#define OF_A_FILE (LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE | ACCESS_TRUNCATE)

#ifdef __x86_64__
#define ARCHITECTURE AUDIT_ARCH_X86_64
#else
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#endif
// Numbers from here on are those of x32, a second set of system calls.
#define FIRST_FOREIGN_CALL 0x40000000

int landlock_version(void) {
    int version = syscall(SYS_landlock_create_ruleset, 0, 0, LANDLOCK_CREATE_RULESET_VERSION);
    return version < 0 ? 0 : version;
}

// Grants rights below each of some paths, one a line. A path that does not exist needs none.
static int allow(int ruleset, const char *paths, uint64_t rights) {
    char copy[strlen(paths) + 1], *rest = strcpy(copy, paths);
    for (char *path; (path = strsep(&rest, "\n"));) {
        struct stat status;
        int file = open(path, O_PATH | O_CLOEXEC);
        if (file < 0 || fstat(file, &status)) continue;
        struct landlock_path_beneath_attr rule = {S_ISDIR(status.st_mode) ? rights : rights & OF_A_FILE, file};
        if (syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) || close(file)) return -1;
    }
    return 0;
}

static int limit_files(const char *readable, const char *writable) {
    int version = landlock_version();
    if (!version) return 0;
    // The first version has 13 rights; the next two add moving and truncating.
    uint64_t all = (1 << (12 + (version < 3 ? version : 3))) - 1;
    struct {
        uint64_t files, network, scopes;
    } handled = {all, 0, version >= 6 ? SCOPE_SIGNAL : 0};
    int ruleset = syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
    return ruleset < 0 || allow(ruleset, readable, READ) || allow(ruleset, writable, all) || syscall(SYS_landlock_restrict_self, ruleset, 0) ||
           close(ruleset);
}

#define LOAD(member) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, member))
#define FAIL(error) BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | error)
#define REFUSE(call) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1), FAIL(EACCES)

static int limit_calls(void) {
    struct sock_filter filter[] = {
        LOAD(arch), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 1, 0), FAIL(ENOSYS),
        LOAD(nr), BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_FOREIGN_CALL, 0, 1), FAIL(ENOSYS),
        // A server has no network but its messages. The operations of a ring would pass this filter.
        REFUSE(SYS_socket), REFUSE(SYS_io_uring_setup),
        // Modes, owners, times and attributes of files.
        REFUSE(SYS_fchmod), REFUSE(SYS_fchmodat), REFUSE(CALL_FCHMODAT2), REFUSE(SYS_fchown), REFUSE(SYS_fchownat), REFUSE(SYS_utimensat),
        REFUSE(SYS_setxattr), REFUSE(SYS_lsetxattr), REFUSE(SYS_fsetxattr), REFUSE(CALL_SETXATTRAT), REFUSE(CALL_FILE_SETATTR),
        REFUSE(SYS_removexattr), REFUSE(SYS_lremovexattr), REFUSE(SYS_fremovexattr), REFUSE(CALL_REMOVEXATTRAT),
#ifdef __x86_64__
        REFUSE(SYS_chmod), REFUSE(SYS_chown), REFUSE(SYS_lchown), REFUSE(SYS_utime), REFUSE(SYS_utimes), REFUSE(SYS_futimesat),
#endif
        // Keys, shared memory, semaphores and queues of other processes.
        REFUSE(SYS_add_key), REFUSE(SYS_request_key), REFUSE(SYS_keyctl), REFUSE(SYS_shmget), REFUSE(SYS_shmat), REFUSE(SYS_shmctl),
        REFUSE(SYS_semget), REFUSE(SYS_semop), REFUSE(SYS_semtimedop), REFUSE(SYS_semctl), REFUSE(SYS_msgget), REFUSE(SYS_msgsnd),
        REFUSE(SYS_msgrcv), REFUSE(SYS_msgctl), REFUSE(SYS_mq_open), REFUSE(SYS_mq_unlink),
        // Event loops wake themselves through a pair of stream sockets. One for datagrams could send to any address.
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socketpair, 0, 5), LOAD(args[1]),
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, ~(SOCK_CLOEXEC | SOCK_NONBLOCK)), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SOCK_STREAM, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SOCK_SEQPACKET, 1, 0), FAIL(EACCES),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
    // A kernel without such filters knows no such mode.
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) && errno != EINVAL;
}

// Leaves a program of root only the right to ignore the modes of files: in a container, the files often belong to another user. Other users have
// nothing to drop. The bounding set takes effect at the next exec; after capset, that exec would turn random addresses on again.
static void drop_capabilities(void) {
    for (int capability = 0; prctl(PR_CAPBSET_READ, capability) >= 0; capability++) {
        if (capability != CAP_DAC_OVERRIDE) prctl(PR_CAPBSET_DROP, capability);
    }
}

int confine(const char *readable, const char *writable) {
    drop_capabilities();
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || limit_files(readable, writable) || limit_calls();
}
