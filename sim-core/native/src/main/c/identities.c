// The IDs of processes, users and shared memory on a machine without user namespaces. The program sees the same IDs as in a namespace, and
// cannot name anything outside its node.
#include "supervisor.h"

#include <sys/shm.h>
#include <sys/socket.h>

#define MAX_SEGMENTS 256

// The real process IDs, by their visible IDs. The supervisor is 1.
static pid_t *processes;
static int process_count = 1;

static struct {
    key_t key;
    int id;
} segments[MAX_SEGMENTS];
static int segment_count;

void add_process_id(pid_t real) {
    processes = resize(processes, (process_count + 1) * sizeof *processes);
    processes[process_count++] = real;
}

pid_t visible_id(pid_t real) {
    if (has_namespaces || real <= 0) return real;
    // The kernel reuses IDs, so the latest entry counts.
    int visible = process_count - 1;
    while (visible > 1 && processes[visible] != real) visible--;
    return visible;
}

pid_t actual_id(pid_t visible) {
    if (has_namespaces || visible == 0 || visible == -1) return visible;
    long index = labs(visible);
    pid_t real = index < process_count ? processes[index] : INT_MAX;
    return visible < 0 ? -real : real;
}

static Outcome get_segment(Thread *t) {
    key_t key = t->arg[0];
    int flags = t->arg[2];
    for (int i = 0; key != IPC_PRIVATE && i < segment_count; i++) {
        if (segments[i].key == key) return respond(t, (flags & IPC_CREAT) && (flags & IPC_EXCL) ? -EEXIST : i + 1);
    }
    if (key != IPC_PRIVATE && !(flags & IPC_CREAT)) return respond(t, -ENOENT);
    if (segment_count == MAX_SEGMENTS) return respond(t, -ENOSPC);
    int id = shmget(IPC_PRIVATE, t->arg[1], flags & ~077);
    if (id < 0) return respond(t, -errno);
    segments[segment_count].key = key;
    segments[segment_count].id = id;
    return respond(t, ++segment_count);
}

static Outcome use_segment(Thread *t) {
    int index = (int)t->arg[0] - 1;
    if (index < 0 || index >= segment_count) return respond(t, -EINVAL);
    if (t->number == SYS_shmctl && (int)t->arg[1] == IPC_RMID) segments[index].key = IPC_PRIVATE;
    return respond(t, perform(t, t->number, (uint64_t[6]){segments[index].id, t->arg[1], t->arg[2]}));
}

void remove_segments(void) {
    while (segment_count) shmctl(segments[--segment_count].id, IPC_RMID, NULL);
}

// Each argument must be the node's only user, or -1 for no change.
static Outcome set_user(Thread *t, int count) {
    for (int i = 0; i < count; i++) {
        if ((int)t->arg[i] != USER && (int)t->arg[i] != -1) return respond(t, -EINVAL);
    }
    return respond(t, 0);
}

Outcome dispatch_without_namespaces(Thread *t) {
    switch (t->number) {
    case SYS_getpid: return respond(t, visible_id(t->process));
    case SYS_gettid: return respond(t, visible_id(t->id));
    case SYS_getppid: case SYS_getpgrp: case SYS_setsid: case SYS_set_tid_address: return respond(t, visible_id(perform(t, t->number, t->arg)));
    case SYS_getpgid: case SYS_getsid: case SYS_setpgid:
        return respond(t, visible_id(perform(t, t->number, (uint64_t[6]){actual_id(t->arg[0]), actual_id(t->arg[1])})));

    case SYS_getuid: case SYS_geteuid: case SYS_getgid: case SYS_getegid: return respond(t, USER);
    case SYS_getresuid: case SYS_getresgid:
        for (int i = 0; i < 3; i++) poke(t, t->arg[i], &(int){USER}, sizeof(int));
        return respond(t, 0);
    case SYS_setuid: case SYS_setgid: return set_user(t, 1);
    case SYS_setreuid: case SYS_setregid: return set_user(t, 2);
    case SYS_setresuid: case SYS_setresgid: return set_user(t, 3);
    case SYS_chown: case SYS_fchown: case SYS_lchown: case SYS_fchownat: return change_owner(t);

    case SYS_shmget: return get_segment(t);
    case SYS_shmat: case SYS_shmctl: return use_segment(t);

    case SYS_getcwd: return working_directory(t);
    case SYS_socket: case SYS_socketpair:
        // A datagram could be sent to any real socket.
        if ((int)t->arg[0] == AF_UNIX && (t->arg[1] & 0xF) != SOCK_STREAM && (t->arg[1] & 0xF) != SOCK_SEQPACKET) return respond(t, -EACCES);
        if (t->number == SYS_socketpair) return RUNS;
        break;
    case SYS_access: case SYS_faccessat: case SYS_faccessat2: case SYS_chdir:
        return respond(t, perform(t, t->number, t->arg));
    }
    Outcome outcome = dispatch(t);
    if (outcome == RUNS && !t->has_changed_registers) redirect_call(t);
    return outcome;
}
