// Preloaded into an ordinary program on Linux, this answers for its clock, its random numbers and its waiting, so that time passes only when the
// simulator says so. Only one thread runs at a time, until it would wait; the next is the one that has waited longest of those that can continue.
//
// If none can, the program writes "INPUT UNTIL\n" to the pipe "waits": whether it has read all its input, and the earliest time for which a thread
// waits. It continues when it reads "MONOTONIC WALL\n" from the pipe "continues". All times are in nanoseconds.
//
// The script "build" beside this file compiles it.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "confine.h"

#define FOREVER INT64_MAX
#define MILLISECOND 1000000LL
#define SECOND 1000000000LL
// The wall clock at the beginning of a simulation.
#define EPOCH (1700000000 * SECOND)
// A program that reads its clock, or polls in vain, this often is in a loop that ends at a later time.
#define MAX_LOOKS 100000
#define MAX_POLLS 100
#define MAX_BYTES (1LL << 30)
#define STACK_BYTES (16LL << 20)
// Process identifiers from here on are not those of real processes.
#define FIRST_PID (1 << 22)

// The function of the C library that has the same name as one in this file.
#define REAL(name) ({ static __typeof__(name) *real; real ? real : (real = dlsym(RTLD_NEXT, #name)); })
#define KERNEL(...) REAL(syscall)(__VA_ARGS__)

struct thread {
    struct thread *next;
    pthread_t handle;
    void *(*code)(void *), *argument;
    int has_turn, is_woken, signal, destructions;
    // It waits for any of these: a wake-up at an address, files, a time.
    const void *address;
    struct pollfd *files;
    nfds_t count;
    int64_t until;
};

// Null in threads that the C library starts for itself, which are left alone.
static __thread struct thread *self __attribute__((tls_model("initial-exec")));
// All threads but the running one, in the order in which they began to wait.
static struct thread *waiting;
static pthread_key_t last_words;
static int64_t now, wall_offset;
static uint64_t random_state;
static long looks, polls, threads, ending_thread, pid;
static int waits = -1, continues;
static const struct timespec at_once;

// --- The simulator. Bash has its own getenv and setenv, which do not work before it has started.

static int64_t number(const char *variable) { return strtoull(REAL(getenv)(variable) ?: "0", 0, 10); }

static int pipe_of(const char *variable, int flags) {
    int file = KERNEL(SYS_openat, AT_FDCWD, REAL(getenv)(variable), flags | O_CLOEXEC);
    if (file < 0) _exit(9);
    return file;
}

static void set_clocks(char *text) {
    now = strtoll(text, &text, 10);
    wall_offset = EPOCH + strtoll(text, 0, 10) - now;
}

static int ready(struct pollfd *files, nfds_t count) {
    int found;
    while ((found = KERNEL(SYS_ppoll, files, count, &at_once, 0, 8)) < 0 && errno == EINTR) {}
    return found;
}

static ino_t input_inode(void) {
    struct stat status;
    return KERNEL(SYS_fstat, 0, &status) ? 0 : status.st_ino;
}

// Lets time pass. Of several processes, such as those of a shell script, only the one that has the input and no children speaks for the server.
static void idle(int64_t until) {
    siginfo_t child = {0};
    int has_input = input_inode() == (ino_t)number("ORRERY_INPUT");
    if (!has_input || (!waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT) && !child.si_pid)) {
        KERNEL(SYS_nanosleep, &(struct timespec){0, MILLISECOND}, 0);
        if (!has_input && until != FOREVER) now += MILLISECOND;
        return;
    }
    if (waits < 0) {
        waits = pipe_of("ORRERY_WAITS", O_WRONLY);
        continues = pipe_of("ORRERY_CONTINUES", O_RDONLY);
    }
    char text[64] = {0};
    int length = snprintf(text, sizeof text, "%d %lld\n", !ready(&(struct pollfd){0, POLLIN, 0}, 1), (long long)until);
    if (KERNEL(SYS_write, waits, text, length) < 0) _exit(9);
    while ((length = KERNEL(SYS_read, continues, text, sizeof text - 1)) < 0 && errno == EINTR) {}
    if (length <= 0) _exit(9);
    set_clocks(text);
    looks = polls = 0;
}

// --- Turns

static void enqueue(struct thread *thread) {
    struct thread **last = &waiting;
    while (*last) last = &(*last)->next;
    thread->next = 0;
    *last = thread;
}

// Removes the next thread to run from the queue. Files are asked last, since that takes a system call for each thread.
static struct thread *choose(void) {
    for (;;) {
        int64_t until = FOREVER;
        for (int asks_files = 0; asks_files < 2; asks_files++) {
            for (struct thread **place = &waiting, *each; (each = *place); place = &each->next) {
                if (asks_files ? each->count && ready(each->files, each->count) : each->is_woken || each->until <= now) {
                    *place = each->next;
                    return each;
                }
                if (each->until < until) until = each->until;
            }
        }
        idle(until);
    }
}

static void give_turn(struct thread *thread) {
    __atomic_store_n(&thread->has_turn, 1, __ATOMIC_SEQ_CST);
    KERNEL(SYS_futex, &thread->has_turn, FUTEX_WAKE_PRIVATE, 1);
}

static void take_turn(void) {
    while (!__atomic_exchange_n(&self->has_turn, 0, __ATOMIC_SEQ_CST)) KERNEL(SYS_futex, &self->has_turn, FUTEX_WAIT_PRIVATE, 0, 0);
    // A thread that ends returns its stack and its memory, on which the next addresses depend.
    while (ending_thread && !KERNEL(SYS_tgkill, KERNEL(SYS_getpid), ending_thread, 0)) KERNEL(SYS_sched_yield);
    ending_thread = 0;
}

// Lets other threads run until there is a wake-up at an address, a file is ready, or a time has come. Returns 0, ETIMEDOUT or EINTR.
static int block(const void *address, struct pollfd *files, nfds_t count, int64_t until) {
    int error = errno;
    self->address = address, self->files = files, self->count = count, self->until = until, self->is_woken = 0;
    enqueue(self);
    struct thread *next = choose();
    if (next != self) {
        give_turn(next);
        take_turn();
    }
    int signal = self->signal;
    self->signal = 0;
    if (signal) raise(signal);
    errno = error;
    return signal ? EINTR : !self->is_woken && now >= until ? ETIMEDOUT : 0;
}

static int wake(const void *address, int most) {
    int count = 0;
    for (struct thread *each = self ? waiting : 0; each && count < most; each = each->next) {
        if (each->address == address && !each->is_woken) each->is_woken = 1, count++;
    }
    return count;
}

// Called after a poll that found nothing and did not wait.
static void polled(void) {
    struct pollfd input = {0, POLLIN, 0};
    if (self && ++polls > MAX_POLLS) block(0, &input, !ready(&input, 1), now + MILLISECOND);
}

static int64_t nanos(const struct timespec *time) { return time->tv_sec >= FOREVER / SECOND - 1 ? FOREVER : time->tv_sec * SECOND + time->tv_nsec; }

static int64_t after(const struct timespec *timeout) { return !timeout || nanos(timeout) > FOREVER - now ? FOREVER : now + nanos(timeout); }

static int64_t after_millis(int millis) { return millis < 0 ? FOREVER : now + millis * MILLISECOND; }

// Returns a deadline on the monotonic clock. Its size tells the clock that it is on.
static int64_t at(const struct timespec *time) {
    int64_t until = time ? nanos(time) : FOREVER;
    return until == FOREVER || until < EPOCH / 2 ? until : until - wall_offset;
}

// --- Threads

static void limit_memory(void) {
    struct rlimit limit;
    getrlimit(RLIMIT_DATA, &limit);
    limit.rlim_cur = MAX_BYTES + threads * STACK_BYTES;
    setrlimit(RLIMIT_DATA, &limit);
}

// Runs after all other destructors of a thread, which still need its turn.
static void end_thread(void *thread) {
    if (++self->destructions < 4) {
        pthread_setspecific(last_words, thread);
        return;
    }
    wake((void *)self->handle, INT32_MAX);
    threads--;
    struct thread *next = choose();
    ending_thread = KERNEL(SYS_gettid);
    self = 0;
    munmap(thread, sizeof *next);
    give_turn(next);
}

static void *run_thread(void *thread) {
    self = thread;
    take_turn();
    pthread_setspecific(last_words, thread);
    return self->code(self->argument);
}

int pthread_create(pthread_t *handle, const pthread_attr_t *attributes, void *(*code)(void *), void *argument) {
    if (!self) return REAL(pthread_create)(handle, attributes, code, argument);
    threads++;
    limit_memory();
    // Not malloc, which a program may replace with code that takes locks.
    struct thread *thread = mmap(0, sizeof *thread, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (thread == MAP_FAILED) return EAGAIN;
    *thread = (struct thread){.code = code, .argument = argument, .is_woken = 1};
    int error = REAL(pthread_create)(handle, attributes, run_thread, thread);
    if (error) return error;
    thread->handle = *handle;
    enqueue(thread);
    return 0;
}

static struct thread *find(pthread_t handle) {
    struct thread *each = self ? waiting : 0;
    while (each && each->handle != handle) each = each->next;
    return each;
}

int pthread_join(pthread_t handle, void **result) {
    while (find(handle)) block((void *)handle, 0, 0, FOREVER);
    return REAL(pthread_join)(handle, result);
}

// The signal arrives with the thread's next turn.
int pthread_kill(pthread_t handle, int signal) {
    struct thread *thread = signal ? find(handle) : 0;
    if (!thread) return REAL(pthread_kill)(handle, signal);
    thread->signal = signal;
    thread->is_woken = 1;
    return 0;
}

int sched_yield(void) {
    if (self) block(0, 0, 0, ++polls > MAX_LOOKS ? now + MILLISECOND : now);
    return 0;
}

static void forked(void) { waiting = 0, threads = 0, pid = 0; }

// Replaces the first process, which is "sh -c TEXT PROGRAM ARGUMENT...", with the program. So all of the program's code runs confined, whatever it is.
// Without a program, the exit status is the version of Landlock.
static void launch(char **command) {
    if (!*command) _exit(landlock_version());
    // Memory has the same addresses in each run, since programs order things by them.
    personality(personality(0xffffffff) | ADDR_NO_RANDOMIZE);
    if (confine(REAL(getenv)("ORRERY_READABLE"), REAL(getenv)("ORRERY_WRITABLE"))) {
        perror("cannot confine the program");
    } else {
        // The addresses would depend on the lengths of the paths.
        REAL(unsetenv)("ORRERY_READABLE");
        REAL(unsetenv)("ORRERY_WRITABLE");
        execv(*command, command);
        perror(*command);
    }
    _exit(126);
}

__attribute__((constructor)) static void begin(int count, char **arguments) {
    static struct thread first;
    if (REAL(getenv)("ORRERY_READABLE")) launch(arguments + 3);
    if (!REAL(getenv)("ORRERY_SEED")) return;
    if (!REAL(getenv)("ORRERY_INPUT")) {
        char inode[24];
        snprintf(inode, sizeof inode, "%020llu", (unsigned long long)input_inode());
        REAL(setenv)("ORRERY_INPUT", inode, 1);
    }
    random_state = number("ORRERY_SEED");
    pid = FIRST_PID + random_state % FIRST_PID;
    set_clocks(REAL(getenv)("ORRERY_NOW"));
    limit_memory();
    pthread_key_create(&last_words, end_thread);
    pthread_atfork(0, 0, forked);
    first.handle = pthread_self();
    self = &first;
}

// --- Locks

// Tries to take a lock until that succeeds or the deadline has passed.
#define ACQUIRE(attempt, lock, until) ({ \
    int error; \
    while ((error = attempt(lock)) == EBUSY && (error = block(lock, 0, 0, until)) != ETIMEDOUT) {} \
    error; })

#define LOCK(type, kind, verb) \
    int pthread_##kind##_##verb(type *lock) { \
        return self ? ACQUIRE(pthread_##kind##_try##verb, lock, FOREVER) : REAL(pthread_##kind##_##verb)(lock); \
    } \
    int pthread_##kind##_timed##verb(type *lock, const struct timespec *time) { \
        return self ? ACQUIRE(pthread_##kind##_try##verb, lock, at(time)) : REAL(pthread_##kind##_timed##verb)(lock, time); \
    } \
    int pthread_##kind##_clock##verb(type *lock, clockid_t clock, const struct timespec *time) { return pthread_##kind##_timed##verb(lock, time); }

LOCK(pthread_mutex_t, mutex, lock)
LOCK(pthread_rwlock_t, rwlock, rdlock)
LOCK(pthread_rwlock_t, rwlock, wrlock)

int pthread_mutex_unlock(pthread_mutex_t *lock) { return wake(lock, 1), REAL(pthread_mutex_unlock)(lock); }

int pthread_rwlock_unlock(pthread_rwlock_t *lock) { return wake(lock, INT32_MAX), REAL(pthread_rwlock_unlock)(lock); }

static int wait_on(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *time) {
    if (!self) return time ? REAL(pthread_cond_timedwait)(condition, lock, time) : REAL(pthread_cond_wait)(condition, lock);
    pthread_mutex_unlock(lock);
    int error = block(condition, 0, 0, at(time));
    pthread_mutex_lock(lock);
    return error == ETIMEDOUT ? error : 0;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *lock) { return wait_on(condition, lock, 0); }

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *time) { return wait_on(condition, lock, time); }

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *lock, clockid_t clock, const struct timespec *time) {
    return wait_on(condition, lock, time);
}

int pthread_cond_signal(pthread_cond_t *condition) { return self ? wake(condition, 1), 0 : REAL(pthread_cond_signal)(condition); }

int pthread_cond_broadcast(pthread_cond_t *condition) { return self ? wake(condition, INT32_MAX), 0 : REAL(pthread_cond_broadcast)(condition); }

static int fail(int error) { return error ? errno = error, -1 : 0; }

static int try_semaphore(sem_t *semaphore) { return sem_trywait(semaphore) ? EBUSY : 0; }

int sem_wait(sem_t *semaphore) { return self ? fail(ACQUIRE(try_semaphore, semaphore, FOREVER)) : REAL(sem_wait)(semaphore); }

int sem_timedwait(sem_t *semaphore, const struct timespec *time) {
    return self ? fail(ACQUIRE(try_semaphore, semaphore, at(time))) : REAL(sem_timedwait)(semaphore, time);
}

int sem_clockwait(sem_t *semaphore, clockid_t clock, const struct timespec *time) { return sem_timedwait(semaphore, time); }

int sem_post(sem_t *semaphore) { return wake(semaphore, 1), REAL(sem_post)(semaphore); }

// --- Clocks and random numbers

int clock_gettime(clockid_t clock, struct timespec *to) {
    if (self && ++looks > MAX_LOOKS) now += 1000;
    int is_processor = clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
    int64_t time = is_processor ? 0 : now + (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? wall_offset : 0);
    *to = (struct timespec){time / SECOND, time % SECOND};
    return 0;
}

int gettimeofday(struct timeval *to, void *zone) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    *to = (struct timeval){time.tv_sec, time.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *to) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    if (to) *to = time.tv_sec;
    return time.tv_sec;
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *rest) {
    if (!self) return REAL(clock_nanosleep)(clock, flags, time, rest);
    int64_t until = flags & TIMER_ABSTIME ? at(time) : after(time);
    if (until <= now) return sched_yield();
    while (now < until) block(0, 0, 0, until);
    return 0;
}

int nanosleep(const struct timespec *time, struct timespec *rest) { return fail(clock_nanosleep(CLOCK_MONOTONIC, 0, time, rest)); }

int usleep(useconds_t micros) { return nanosleep(&(struct timespec){micros / 1000000, micros % 1000000 * 1000}, 0); }

unsigned sleep(unsigned seconds) { return nanosleep(&(struct timespec){seconds, 0}, 0); }

ssize_t getrandom(void *to, size_t length, unsigned flags) {
    for (size_t i = 0; i < length; i++) {
        random_state = random_state * 6364136223846793005ULL + 1442695040888963407ULL;
        ((char *)to)[i] = random_state >> 56;
    }
    return length;
}

int getentropy(void *to, size_t length) { return getrandom(to, length, 0), 0; }

// Programs seed their generators with it, and make identifiers of it.
pid_t getpid(void) { return pid ?: KERNEL(SYS_getpid); }

int kill(pid_t process, int signal) { return KERNEL(SYS_kill, pid && process == pid ? KERNEL(SYS_getpid) : process, signal); }

// --- Files

static int poll_until(struct pollfd *files, nfds_t count, int64_t until) {
    int found = ready(files, count);
    if (!found && until <= now) return polled(), ready(files, count);
    while (!found && now < until) {
        if (block(0, files, count, until) == EINTR) return fail(EINTR);
        found = ready(files, count);
    }
    return found;
}

int ppoll(struct pollfd *files, nfds_t count, const struct timespec *timeout, const sigset_t *mask) {
    return self ? poll_until(files, count, after(timeout)) : REAL(ppoll)(files, count, timeout, mask);
}

int poll(struct pollfd *files, nfds_t count, int millis) { return self ? poll_until(files, count, after_millis(millis)) : REAL(poll)(files, count, millis); }

int __poll_chk(struct pollfd *files, nfds_t count, int millis, size_t size) { return poll(files, count, millis); }

int __ppoll_chk(struct pollfd *files, nfds_t count, const struct timespec *timeout, const sigset_t *mask, size_t size) {
    return ppoll(files, count, timeout, mask);
}

int pselect(int limit, fd_set *in, fd_set *out, fd_set *errors, const struct timespec *timeout, const sigset_t *mask) {
    if (!self) return REAL(pselect)(limit, in, out, errors, timeout, mask);
    struct pollfd files[limit + 1];
    nfds_t count = 0;
    for (int file = 0; file < limit; file++) {
        short events = (in && FD_ISSET(file, in) ? POLLIN : 0) | (out && FD_ISSET(file, out) ? POLLOUT : 0);
        if (events) files[count++] = (struct pollfd){file, events, 0};
    }
    return poll_until(files, count, after(timeout)) < 0 ? -1 : REAL(pselect)(limit, in, out, errors, &at_once, mask);
}

int select(int limit, fd_set *in, fd_set *out, fd_set *errors, struct timeval *timeout) {
    return pselect(limit, in, out, errors, timeout ? &(struct timespec){timeout->tv_sec, timeout->tv_usec * 1000} : 0, 0);
}

int epoll_pwait(int set, struct epoll_event *events, int most, int millis, const sigset_t *mask) {
    if (!self) return REAL(epoll_pwait)(set, events, most, millis, mask);
    int64_t until = after_millis(millis);
    for (;;) {
        int found = poll_until(&(struct pollfd){set, POLLIN, 0}, 1, until);
        if (found <= 0 || (found = REAL(epoll_pwait)(set, events, most, 0, mask)) || now >= until) return found;
    }
}

int epoll_wait(int set, struct epoll_event *events, int most, int millis) { return epoll_pwait(set, events, most, millis, 0); }

// Waits until a read of a file does not block.
static int await(int file) {
    struct pollfd in = {file, POLLIN, 0};
    if (!self || file < 0 || ready(&in, 1)) return 0;
    if (KERNEL(SYS_fcntl, file, F_GETFL) & O_NONBLOCK) return polled(), 0;
    return poll_until(&in, 1, FOREVER);
}

ssize_t read(int file, void *to, size_t length) { return await(file) < 0 ? -1 : KERNEL(SYS_read, file, to, length); }

ssize_t __read_chk(int file, void *to, size_t length, size_t size) { return read(file, to, length); }

// The C library fills the buffer of a stream without calling read.
static FILE *filled(FILE *stream) {
    if (stream->_IO_read_ptr >= stream->_IO_read_end) await(stream->_fileno);
    return stream;
}

int getc(FILE *stream) { return REAL(getc)(filled(stream)); }

int fgetc(FILE *stream) { return getc(stream); }

char *fgets(char *to, int size, FILE *stream) { return REAL(fgets)(to, size, filled(stream)); }

ssize_t __getdelim(char **to, size_t *size, int end, FILE *stream) { return REAL(getdelim)(to, size, end, filled(stream)); }

ssize_t getline(char **to, size_t *size, FILE *stream) { return __getdelim(to, size, '\n', stream); }

// Rust, C++ and Node.js ask the kernel directly for some of the above.
long syscall(long call, ...) {
    long a[6];
    va_list arguments;
    va_start(arguments, call);
    for (int i = 0; i < 6; i++) a[i] = va_arg(arguments, long);
    va_end(arguments);
    int command = self && call == SYS_futex ? a[1] & FUTEX_CMD_MASK : -1;
    if (command == FUTEX_WAIT || command == FUTEX_WAIT_BITSET) {
        if (*(int *)a[0] != (int)a[2]) return fail(EAGAIN);
        return fail(block((void *)a[0], 0, 0, command == FUTEX_WAIT ? after((void *)a[3]) : at((void *)a[3])));
    }
    if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) return wake((void *)a[0], a[2]);
    if (call == SYS_getrandom) return getrandom((void *)a[0], a[1], 0);
    if (call == SYS_clock_gettime) return clock_gettime(a[0], (void *)a[1]);
    // Its operations would end at real times.
    if (call == SYS_io_uring_setup) return fail(ENOSYS);
    return KERNEL(call, a[0], a[1], a[2], a[3], a[4], a[5]);
}
