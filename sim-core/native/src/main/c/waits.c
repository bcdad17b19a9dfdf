// The calls that can block. The kernel executes each without waiting, and if nothing is ready, the thread is parked.
#include "supervisor.h"

#include <linux/futex.h>
#include <sys/epoll.h>
#include <sys/file.h>
#include <sys/select.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>

// Timeouts end at multiples of this, so that one turn serves several threads.
#define TIMER_SLACK (100 * MICROSECOND)

// A thread that repeats sleeps below Linux's own timer slack is polling, as Go's runtime does. Its sleeps are stretched.
#define SHORT_SLEEP (50 * MICROSECOND)
#define POLLING_SLEEP MILLISECOND

// Go's monitor thread takes over from threads that block in the kernel. If the standard files do not block, it has hardly anything to do.
#define IDLE_MONITOR_SLEEP (100 * MILLISECOND)

// A thread that polls its files this many times in a row is in a busy loop. It then waits for them, each time a little longer.
#define MAX_EMPTY_POLLS 10
#define MAX_POLL_WAIT (10 * MILLISECOND)

#define MAX_EVENTS 256

#define RETRY_TIME MILLISECOND

#define RUSAGE_BYTES 144

bool has_signalfd;

bool has_timed_out(Thread *t, int64_t timeout) {
    if (!t->is_retry) {
        int64_t end = timeout > 0 && timeout < FOREVER / 2 ? (now + timeout + TIMER_SLACK - 1) / TIMER_SLACK * TIMER_SLACK : FOREVER;
        t->deadline = timeout ? end : now;
    }
    return t->deadline <= now;
}

static Outcome park_forever(Thread *t) {
    t->deadline = FOREVER;
    return park(t);
}

Outcome park_briefly(Thread *t) {
    t->retry_at = now + RETRY_TIME;
    return park(t);
}

static int64_t time_until(int64_t time, bool is_wall) {
    if (time == FOREVER) return FOREVER;
    int64_t left = time - now - (is_wall ? wall_offset : 0);
    return left < 0 ? 0 : left;
}

static uint64_t zero_timeout(void) { return address_in_program(scratch->zero_timeout); }

Outcome sleep_thread(Thread *t) {
    bool has_clock = t->number == SYS_clock_nanosleep;
    int64_t time = peek_time(t, t->arg[has_clock ? 2 : 0], 1);
    if (has_clock && (t->arg[1] & TIMER_ABSTIME)) time = time_until(time, t->arg[0] == CLOCK_REALTIME);
    if (!has_clock && !t->is_retry && time < SHORT_SLEEP && t->short_sleeps++) time = POLLING_SLEEP;
    if (!has_clock && has_nonblocking_console && time < IDLE_MONITOR_SLEEP) time = IDLE_MONITOR_SLEEP;
    t->is_emulated = true;
    return has_timed_out(t, time) ? respond(t, 0) : park(t);
}

// Shared memory must have the same address in all processes, as it has after a fork.
static int wake_futex(Thread *t, int most) {
    int woken = 0;
    for (Thread *each = threads; each && woken < most; each = each->next) {
        if (each->futex != t->arg[0] || (each->process != t->process && (t->arg[1] & FUTEX_PRIVATE_FLAG))) continue;
        wake(each);
        respond(each, 0);
        woken++;
    }
    return woken;
}

Outcome futex(Thread *t) {
    int command = t->arg[1] & FUTEX_CMD_MASK, value;
    if (!peek(t, t->arg[0], &value, sizeof value)) return respond(t, -EFAULT);
    switch (command) {
    case FUTEX_WAIT: case FUTEX_WAIT_BITSET: {
        if (value != (int)t->arg[2]) return respond(t, -EAGAIN);
        int64_t time = peek_time(t, t->arg[3], 1);
        if (command == FUTEX_WAIT_BITSET) time = time_until(time, t->arg[1] & FUTEX_CLOCK_REALTIME);
        if (has_timed_out(t, time)) return respond(t, -ETIMEDOUT);
        t->futex = t->arg[0];
        t->is_emulated = true;
        return park(t);
    }
    case FUTEX_WAKE: case FUTEX_WAKE_BITSET: return respond(t, wake_futex(t, t->arg[2]));
    // Waking too many threads is allowed.
    case FUTEX_REQUEUE: case FUTEX_CMP_REQUEUE: return respond(t, wake_futex(t, INT_MAX));
    default: return refuse(t, "a futex with priority inheritance or FUTEX_WAKE_OP", ENOSYS);
    }
}

static bool has_poll_timed_out(Thread *t, int64_t timeout) {
    if (timeout || t->is_retry || ++t->empty_polls <= MAX_EMPTY_POLLS) return has_timed_out(t, timeout);
    int64_t wait = t->empty_polls * TIMER_SLACK;
    return has_timed_out(t, wait < MAX_POLL_WAIT ? wait : MAX_POLL_WAIT);
}

static Outcome await_select(Thread *t) {
    int count = t->arg[0];
    if (count < 0 || count > FD_SETSIZE) return respond(t, -EINVAL);
    size_t bytes = (count + 63) / 64 * sizeof(long);
    fd_set sets[3] = {0};
    for (int i = 0; i < 3; i++) peek(t, t->arg[1 + i], &sets[i], bytes);
    int64_t unit = t->number == SYS_select ? MICROSECOND : 1;
    bool is_over = has_poll_timed_out(t, peek_time(t, t->arg[4], unit));
    long found = perform(t, t->number, (uint64_t[]){t->arg[0], t->arg[1], t->arg[2], t->arg[3], zero_timeout(), t->arg[5]});
    if (found) t->empty_polls = 0;
    if (found || is_over) {
        if (t->deadline != FOREVER) poke_time(t, t->arg[4], time_until(t->deadline, false), unit);
        return respond(t, found);
    }
    static const short events[] = {POLLIN, POLLOUT, POLLPRI};
    for (int i = 0; i < 3; i++) {
        // The kernel has cleared the sets.
        poke(t, t->arg[1 + i], &sets[i], bytes);
        for (int file = 0; file < count; file++) {
            if (FD_ISSET(file, &sets[i])) watch(t, file, events[i]);
        }
    }
    return park(t);
}

// Collects the events of an epoll instance without letting the thread run, which saves a stop.
static long collect_events(Thread *t) {
    struct epoll_event events[MAX_EVENTS];
    int copy = borrow(t, t->arg[0]), most = t->arg[2];
    int count = epoll_wait(copy, events, most < MAX_EVENTS ? most : MAX_EVENTS, 0), error = errno;
    close(copy);
    if (count > 0) poke(t, t->arg[1], events, count * sizeof *events);
    t->is_emulated = true;
    return count < 0 ? -error : count;
}

Outcome await_files(Thread *t) {
    if (t->number == SYS_select || t->number == SYS_pselect6) return await_select(t);
    bool is_poll = t->number == SYS_poll || t->number == SYS_ppoll;
    bool has_timespec = t->number == SYS_ppoll || t->number == CALL_EPOLL_PWAIT2;
    int timeout = is_poll ? 2 : 3;
    bool is_over = has_poll_timed_out(t, has_timespec ? peek_time(t, t->arg[timeout], 1) : (int)t->arg[timeout] * MILLISECOND);
    uint64_t arg[6];
    memcpy(arg, t->arg, sizeof arg);
    arg[timeout] = has_timespec ? zero_timeout() : 0;
    bool has_mask = t->number != SYS_epoll_wait && t->arg[4];
    bool is_collected = t->is_emulated || !(is_poll || has_mask || has_signalfd);
    long found = is_collected ? collect_events(t) : perform(t, t->number, arg);
    if (found) t->empty_polls = 0;
    if (found || is_over) return respond(t, found);
    struct pollfd each;
    for (size_t i = 0; is_poll && i < t->arg[1] && peek(t, t->arg[0] + i * sizeof each, &each, sizeof each); i++) watch(t, each.fd, each.events);
    if (!is_poll) watch(t, t->arg[0], POLLIN);
    return park(t);
}

// The end of any process wakes all threads.
Outcome await_child(Thread *t) {
    bool has_info = t->number == SYS_waitid;
    int options = has_info ? 3 : 2;
    uint64_t arg[6];
    memcpy(arg, t->arg, sizeof arg);
    arg[options] |= WNOHANG;
    arg[has_info] = actual_id(arg[has_info]);
    // The real resource usage is never passed on.
    arg[options + 1] = 0;
    poke_zeros(t, t->arg[options + 1], RUSAGE_BYTES);
    long result = perform(t, t->number, arg);
    siginfo_t info = {0};
    if (has_info && !result && peek(t, t->arg[2], &info, sizeof info) && info.si_pid) {
        info.si_pid = visible_id(info.si_pid);
        info.si_uid = USER;
        poke(t, t->arg[2], &info, sizeof info);
    }
    return result || info.si_pid || (t->arg[options] & WNOHANG) ? respond(t, visible_id(result)) : park_forever(t);
}

Outcome await_signal(Thread *t) {
    if (t->number == SYS_pause) return park_forever(t);
    if (t->number == SYS_rt_sigsuspend) {
        bool has_signal = perform(t, SYS_ppoll, (uint64_t[6]){0, 0, zero_timeout(), t->arg[0], t->arg[1]});
        return has_signal ? respond(t, -EINTR) : park_forever(t);
    }
    bool is_over = has_timed_out(t, peek_time(t, t->arg[2], 1));
    long result = perform(t, t->number, (uint64_t[6]){t->arg[0], t->arg[1], zero_timeout(), t->arg[3]});
    return result != -EAGAIN || is_over ? respond(t, result) : park(t);
}

// Handles flock, and the commands of fcntl that wait for a lock. The commands that ask for SIGIO have no effect.
Outcome await_lock(Thread *t) {
    bool is_flock = t->number == SYS_flock;
    if (!is_flock && ((int)t->arg[1] == F_SETOWN || (int)t->arg[1] == F_SETOWN_EX)) return respond(t, 0);
    if (is_flock && (t->arg[1] & LOCK_NB)) return RUNS;
    uint64_t command = is_flock ? t->arg[1] | LOCK_NB : (int)t->arg[1] == F_SETLKW ? F_SETLK : F_OFD_SETLK;
    long result = perform(t, t->number, (uint64_t[6]){t->arg[0], command, t->arg[2]});
    if (result != -EAGAIN && result != -EACCES) return respond(t, result);
    t->deadline = FOREVER;
    return park_briefly(t);
}
