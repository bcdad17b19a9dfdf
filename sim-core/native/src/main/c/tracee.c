// Access to a stopped thread: its memory, its file descriptors, and the registers of x86-64.
#include "supervisor.h"

#include <elf.h>
#include <stddef.h>
#include <sys/ptrace.h>
#include <sys/shm.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>

#define SYSCALL_INSTRUCTION 0x050f
#define SYSCALL_INSTRUCTION_BYTES 2

// The kernel's results for an interrupted call: restart it if the handler has SA_RESTART, or only if there is no handler.
#define RESTART_IF_ALLOWED -512
#define RESTART_WITHOUT_HANDLER -514

// The real time after which a thread that neither computes nor stops is reported.
#define MAX_BLOCKED_SECONDS 120

static int max_cpu_seconds;

static ssize_t peek_some(Thread *t, uint64_t address, void *to, size_t bytes) {
    return process_vm_readv(t->id, &(struct iovec){to, bytes}, 1, &(struct iovec){(void *)address, bytes}, 1, 0);
}

bool peek(Thread *t, uint64_t address, void *to, size_t bytes) { return peek_some(t, address, to, bytes) == (ssize_t)bytes; }

bool peek_path(Thread *t, uint64_t address, char path[PATH_MAX]) {
    ssize_t count = peek_some(t, address, path, PATH_MAX);
    return count > 0 && memchr(path, 0, count);
}

void poke(Thread *t, uint64_t address, const void *from, size_t bytes) {
    if (address) process_vm_writev(t->id, &(struct iovec){(void *)from, bytes}, 1, &(struct iovec){(void *)address, bytes}, 1, 0);
}

void poke_zeros(Thread *t, uint64_t address, size_t bytes) {
    static const char zeros[256];
    poke(t, address, zeros, bytes < sizeof zeros ? bytes : sizeof zeros);
}

int64_t peek_time(Thread *t, uint64_t address, int64_t unit) {
    int64_t time[2];
    if (!address || !peek(t, address, time, sizeof time) || time[0] > FOREVER / 2 / SECOND) return FOREVER;
    return time[0] * SECOND + time[1] * unit;
}

void poke_time(Thread *t, uint64_t address, int64_t time, int64_t unit) {
    int64_t parts[] = {time / SECOND, time % SECOND / unit};
    poke(t, address, parts, sizeof parts);
}

int borrow(Thread *t, int file) { return syscall(SYS_pidfd_getfd, find_thread(t->process)->pidfd, file, 0); }

int locate(Thread *t, int directory, const char *path) {
    char link[64], real[PATH_MAX];
    snprintf(link, sizeof link, "%d/cwd", find_thread(t->process)->real_id);
    snprintf(real, sizeof real, "%s", path);
    to_real_path(real);
    int base = directory == AT_FDCWD ? openat(real_proc, link, O_PATH) : borrow(t, directory), file = openat(base, real, O_PATH);
    close(base);
    return file;
}

static void set_registers(Thread *t, const struct user_regs_struct *registers) {
    t->changed_registers = *registers;
    t->has_changed_registers = true;
}

static void continue_until(Thread *t, int request, int signal) {
    if (t->has_changed_registers) ptrace(PTRACE_SETREGS, t->id, 0, &t->changed_registers);
    t->has_changed_registers = false;
    ptrace(request, t->id, 0, signal);
}

// Lets a thread run to the next stage of a system call, and returns its result so far.
static long step(Thread *t) {
    continue_until(t, PTRACE_SYSCALL, 0);
    int status;
    await_thread(t->id, t, &status);
    if (!WIFSTOPPED(status)) fail("a process of the node was killed from outside the simulation");
    return ptrace(PTRACE_PEEKUSER, t->id, offsetof(struct user_regs_struct, rax), 0);
}

void resume(Thread *t) {
    if (t->new_child) {
        step(t);
        ptrace(PTRACE_POKEUSER, t->id, offsetof(struct user_regs_struct, rax), t->new_child);
        t->new_child = 0;
    }
    continue_until(t, PTRACE_CONT, t->signal);
    t->signal = 0;
}

void read_call(Thread *t) {
    struct user_regs_struct r;
    MUST(ptrace(PTRACE_GETREGS, t->id, 0, &r));
    t->is_retry = t->was_parked && r.rip == t->registers.rip && r.rsp == t->registers.rsp && (long)r.orig_rax == t->number;
    t->was_parked = t->is_emulated = false;
    t->registers = r;
    t->number = r.orig_rax;
    memcpy(t->arg, (uint64_t[]){r.rdi, r.rsi, r.rdx, r.r10, r.r8, r.r9}, sizeof t->arg);
}

Outcome respond(Thread *t, long result) {
    struct user_regs_struct r = t->registers;
    r.orig_rax = -1;
    r.rax = result;
    set_registers(t, &r);
    t->was_parked = false;
    return RUNS;
}

static void set_call(Thread *t, long number, const uint64_t given[6]) {
    uint64_t arg[6];
    memcpy(arg, given, sizeof arg);
    redirect_paths(t, number, arg);
    struct user_regs_struct r = t->registers;
    r.orig_rax = number;
    r.rdi = arg[0];
    r.rsi = arg[1];
    r.rdx = arg[2];
    r.r10 = arg[3];
    r.r8 = arg[4];
    r.r9 = arg[5];
    set_registers(t, &r);
}

long perform(Thread *t, long number, const uint64_t arg[6]) {
    set_call(t, number, arg);
    long result = step(t);
    return result <= RESTART_IF_ALLOWED ? -EINTR : result;
}

void redirect_call(Thread *t) {
    if (t->number == SYS_execve) set_call(t, t->number, t->arg);
    else if (redirect_paths(t, t->number, (uint64_t[6]){0})) respond(t, perform(t, t->number, t->arg));
}

Outcome park(Thread *t) {
    struct user_regs_struct r = t->registers;
    r.orig_rax = -1;
    r.rax = t->number;
    r.rip -= SYSCALL_INSTRUCTION_BYTES;
    set_registers(t, &r);
    t->state = PARKED;
    t->was_parked = true;
    return YIELDS;
}

static bool is_restartable(const Thread *t) {
    switch (t->number) {
    case SYS_pause: case SYS_rt_sigsuspend: case SYS_rt_sigtimedwait: case SYS_nanosleep: case SYS_clock_nanosleep:
    case SYS_poll: case SYS_ppoll: case SYS_select: case SYS_pselect6: case SYS_epoll_wait: case SYS_epoll_pwait: case CALL_EPOLL_PWAIT2:
        return false;
    default: return t->deadline == FOREVER;
    }
}

// Makes a thread that receives a signal in front of its call look as if it had been waiting in the kernel.
void interrupt_parked_call(Thread *t) {
    struct user_regs_struct r;
    ptrace(PTRACE_GETREGS, t->id, 0, &r);
    if (!t->was_parked || r.rip != t->registers.rip - SYSCALL_INSTRUCTION_BYTES) return;
    r = t->registers;
    r.rax = is_restartable(t) ? RESTART_IF_ALLOWED : RESTART_WITHOUT_HANDLER;
    set_registers(t, &r);
    if (t->number == SYS_nanosleep || t->number == SYS_clock_nanosleep) {
        poke_time(t, t->arg[t->number == SYS_nanosleep ? 1 : 3], t->deadline > now ? t->deadline - now : 0, 1);
    }
}

// Executes rdtsc or rdtscp, if the thread has faulted at one of them.
bool emulate_counter(Thread *t) {
    struct user_regs_struct r;
    unsigned char code[3];
    ptrace(PTRACE_GETREGS, t->id, 0, &r);
    if (!peek(t, r.rip, code, sizeof code)) return false;
    bool has_processor = !memcmp(code, "\x0f\x01\xf9", 3);
    if (!has_processor && memcmp(code, "\x0f\x31", 2)) return false;
    uint64_t time = read_clock();
    r.rax = (uint32_t)time;
    r.rdx = time >> 32;
    if (has_processor) r.rcx = 0;
    r.rip += has_processor ? 3 : 2;
    set_registers(t, &r);
    return true;
}

// Makes a new executable attach the vDSO and the scratch space before its first instruction.
static void attach_clock(Thread *t) {
    step(t);
    struct user_regs_struct start, r;
    MUST(ptrace(PTRACE_GETREGS, t->id, 0, &start));
    long code = ptrace(PTRACE_PEEKTEXT, t->id, start.rip, 0);
    MUST(ptrace(PTRACE_POKETEXT, t->id, start.rip, SYSCALL_INSTRUCTION));
    r = start;
    r.rax = SYS_shmat;
    r.rdi = clock_segment;
    r.rsi = VDSO_ADDRESS;
    r.rdx = SHM_EXEC;
    set_registers(t, &r);
    long result;
    // The stops before the end of the call have a placeholder as their result.
    while ((result = step(t)) == -ENOSYS || result == SYS_shmat) {}
    ptrace(PTRACE_POKETEXT, t->id, start.rip, code);
    set_registers(t, &start);
    if (result != (long)VDSO_ADDRESS) fail("shmat: %s", strerror(-result));
}

// Changes what the kernel has passed to a new executable.
void prepare_executable(Thread *t) {
    attach_clock(t);
    uint64_t at = ptrace(PTRACE_PEEKUSER, t->id, offsetof(struct user_regs_struct, rsp), 0) + sizeof at, word = 1;
    // The arguments and the environment come first.
    for (int lists = 0; lists < 2 && peek(t, at, &word, sizeof word); at += sizeof word) lists += !word;
    for (Elf64_auxv_t entry; peek(t, at, &entry, sizeof entry) && entry.a_type; at += sizeof entry) {
        if (entry.a_type == AT_SYSINFO_EHDR) poke(t, at + sizeof word, &(uint64_t){VDSO_ADDRESS}, sizeof word);
        if (entry.a_type >= AT_UID && entry.a_type <= AT_EGID) poke(t, at + sizeof word, &(uint64_t){USER}, sizeof word);
        if (entry.a_type == AT_RANDOM) poke_random(t, entry.a_un.a_val, 16);
    }
    // The dynamic loader finds libraries next to the executable through this link.
    char link[64], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "%d/exe", find_thread(t->process)->real_id);
    MUST(readlinkat(real_proc, link, path, sizeof path - 1));
    to_visible_path(path);
    unlink("../proc/self/exe");
    symlink(path, "../proc/self/exe");
}

static void tick(int signal) {
    (void)signal;
    struct pollfd channel = {.fd = STDIN_FILENO};
    int error = errno;
    // The simulator is gone.
    if (poll(&channel, 1, 0) > 0) leave();
    errno = error;
}

// Interrupts each wait of the supervisor once a second.
void start_watchdog(int cpu_seconds) {
    max_cpu_seconds = cpu_seconds;
    MUST(sigaction(SIGALRM, &(struct sigaction){.sa_handler = tick}, NULL));
    MUST(setitimer(ITIMER_REAL, &(struct itimerval){{1, 0}, {1, 0}}, NULL));
}

static int64_t cpu_time(pid_t process) {
    clockid_t clock;
    struct timespec time;
    return clock_getcpuclockid(process, &clock) || clock_gettime(clock, &time) ? 0 : time.tv_sec * SECOND + time.tv_nsec;
}

pid_t await_thread(pid_t id, const Thread *running, int *status) {
    int64_t start = 0;
    for (int ticks = 0;; ticks++) {
        pid_t changed = waitpid(id, status, __WALL);
        if (changed >= 0 || errno != EINTR) return require(changed, "waitpid");
        int64_t used = running ? cpu_time(running->process) : 0;
        if (!ticks) start = used;
        if (used - start > max_cpu_seconds * SECOND) {
            fail("the program has computed for %d s of CPU time without a system call that waits, probably in an infinite loop", max_cpu_seconds);
        }
        if (ticks > MAX_BLOCKED_SECONDS) fail("the program has been blocked in the kernel for %d s of real time", MAX_BLOCKED_SECONDS);
    }
}
