// The timers of timer_create, which send signals, and of timerfd_create. Such a file is really an eventfd, to which the supervisor adds the expirations.
#include "supervisor.h"

#include <sys/timerfd.h>

#define ID_LABEL "eventfd-id:"

// The start of the kernel's struct sigevent.
typedef struct {
    union sigval value;
    int signal, notify;
    pid_t thread;
} Event;

typedef struct Timer {
    struct Timer *next;
    // For a file, this is the kernel's ID of the eventfd.
    int id;
    pid_t process;
    clockid_t clock;
    // Whether the time is on the wall clock, so that the timer follows a jump.
    bool is_wall;
    int64_t at, interval;

    // The descriptor under which that process last had the file, and the supervisor's copy. The copy is -1 for a timer that sends signals.
    int file, copy;
    bool may_be_readable;

    Event event;
    int overruns;
} Timer;

static Timer *timers;

static void add_timer(const Thread *t, Timer timer) {
    timer.next = timers;
    timer.process = t->process;
    timer.clock = t->arg[0];
    timer.at = FOREVER;
    timers = resize(NULL, sizeof timer);
    *timers = timer;
}

static void remove_timer(Timer *timer) {
    Timer **link = &timers;
    while (*link != timer) link = &(*link)->next;
    *link = timer->next;
    close(timer->copy);
    free(timer);
}

// Returns the next expiration on the monotonic clock.
static int64_t due_time(const Timer *timer) { return timer->at != FOREVER && timer->is_wall ? timer->at - wall_offset : timer->at; }

static Outcome get_time(Thread *t, const Timer *timer, uint64_t address) {
    int64_t due = due_time(timer);
    if (address) {
        poke_time(t, address, timer->interval, 1);
        poke_time(t, address + sizeof(struct timespec), due == FOREVER || due < now ? 0 : due - now, 1);
    }
    return respond(t, 0);
}

static bool is_readable(const Timer *timer) { return poll(&(struct pollfd){timer->copy, POLLIN, 0}, 1, 0) > 0; }

static Outcome set_time(Thread *t, Timer *timer) {
    int64_t interval = peek_time(t, t->arg[2], 1), value = peek_time(t, t->arg[2] + sizeof(struct timespec), 1);
    if (value < 0 || interval < 0) return respond(t, -EINVAL);
    Outcome outcome = get_time(t, timer, t->arg[3]);
    // Setting a timer discards its expirations.
    if (is_readable(timer)) MUST(read(timer->copy, &(uint64_t){0}, sizeof(uint64_t)));
    bool is_absolute = t->arg[1] & TIMER_ABSTIME;
    timer->is_wall = is_absolute && is_wall_clock(timer->clock);
    if (timer->is_wall && (t->arg[1] & TFD_TIMER_CANCEL_ON_SET)) report_ignored("TFD_TIMER_CANCEL_ON_SET");
    // Computing takes no time, so the timers for CPU time never expire.
    timer->at = !value || value == FOREVER || is_cpu_time(timer->clock) ? FOREVER : is_absolute ? value : now + value;
    timer->interval = interval == FOREVER ? 0 : interval;
    return outcome;
}

// --- Files

// The supervisor's copy keeps a file alive, so it must search for the program's descriptors.
static bool is_closed(Timer *timer) { return timer->copy >= 0 && !find_descriptor(ID_LABEL, timer->id, &timer->process, &timer->file); }

static Outcome create_timerfd(Thread *t) {
    if (is_cpu_time(t->arg[0]) || ((int)t->arg[1] & ~(TFD_NONBLOCK | TFD_CLOEXEC))) return respond(t, -EINVAL);
    long file = perform(t, SYS_eventfd2, (uint64_t[6]){0, t->arg[1]});
    if (file < 0) return respond(t, file);
    for (Timer *each = timers, *next; each; each = next) {
        next = each->next;
        if (each->file == file && is_closed(each)) remove_timer(each);
    }
    int copy = MUST(borrow(t, file));
    add_timer(t, (Timer){.id = describe_descriptor("self", copy, ID_LABEL), .file = file, .copy = copy});
    return respond(t, file);
}

Outcome use_timerfd(Thread *t) {
    if (t->number == SYS_timerfd_create) return create_timerfd(t);
    int copy = borrow(t, t->arg[0]), id = describe_descriptor("self", copy, ID_LABEL);
    close(copy);
    Timer *timer = timers;
    while (timer && (timer->copy < 0 || timer->id != id)) timer = timer->next;
    if (!timer) return respond(t, copy < 0 ? -EBADF : -EINVAL);
    return t->number == SYS_timerfd_settime ? set_time(t, timer) : get_time(t, timer, t->arg[1]);
}

// --- Signals

static Outcome create_signal_timer(Thread *t) {
    int id = find_thread(t->process)->created_timers++;
    Event event = {.value.sival_ptr = (void *)(long)id, .signal = SIGALRM, .notify = SIGEV_SIGNAL};
    if (t->arg[1] && !peek(t, t->arg[1], &event, sizeof event)) return respond(t, -EFAULT);
    const Thread *receiver = find_thread(event.notify == SIGEV_THREAD_ID ? actual_id(event.thread) : t->process);
    if (!receiver || receiver->process != t->process) return respond(t, -EINVAL);
    event.thread = receiver->id;
    if (event.notify != SIGEV_NONE) {
        if (event.signal < 1 || event.signal >= NSIG) return respond(t, -EINVAL);
        if (event.signal == SIGKILL || event.signal == SIGSTOP) return refuse(t, "a timer that sends SIGKILL or SIGSTOP", EINVAL);
    }
    add_timer(t, (Timer){.id = id, .copy = -1, .event = event});
    poke(t, t->arg[2], &id, sizeof id);
    return respond(t, 0);
}

Outcome use_signal_timer(Thread *t) {
    if (t->number == SYS_timer_create) return create_signal_timer(t);
    Timer *timer = timers;
    while (timer && (timer->copy >= 0 || timer->process != t->process || timer->id != (int)t->arg[0])) timer = timer->next;
    if (!timer) return respond(t, -EINVAL);
    if (t->number == SYS_timer_settime) return set_time(t, timer);
    if (t->number == SYS_timer_gettime) return get_time(t, timer, t->arg[1]);
    if (t->number == SYS_timer_getoverrun) return respond(t, timer->overruns);
    remove_timer(timer);
    return respond(t, 0);
}

void remove_signal_timers(pid_t process) {
    for (Timer *each = timers, *next; each; each = next) {
        next = each->next;
        if (each->copy < 0 && each->process == process) remove_timer(each);
    }
}

static void send_timer_signal(Timer *timer, int count) {
    const Event *event = &timer->event;
    bool is_shared = event->notify != SIGEV_THREAD_ID;
    siginfo_t info;
    // A timer has at most one pending signal.
    for (int i = 0; peek_signal(event->thread, is_shared, i, &info); i++) {
        if (info.si_code != SI_TIMER || info.si_timerid != timer->id) continue;
        timer->overruns += count;
        return;
    }
    memset(&info, 0, sizeof info);
    info.si_signo = event->signal;
    info.si_code = SI_TIMER;
    info.si_timerid = timer->id;
    info.si_overrun = timer->overruns = count - 1;
    info.si_value = event->value;
    if (is_shared) syscall(SYS_rt_sigqueueinfo, timer->process, event->signal, &info);
    else syscall(SYS_rt_tgsigqueueinfo, timer->process, event->thread, event->signal, &info);
    wake_process(timer->process);
}

// --- Expiration

static void expire(Timer *timer) {
    int64_t count = 1 + (timer->interval ? (now - due_time(timer)) / timer->interval : 0);
    timer->at = timer->interval ? timer->at + count * timer->interval : FOREVER;
    timer->may_be_readable = timer->copy >= 0;
    if (timer->copy >= 0) MUST(write(timer->copy, &count, sizeof count));
    else if (timer->event.notify != SIGEV_NONE) send_timer_signal(timer, count);
}

int64_t expire_timers(void) {
    int64_t earliest = FOREVER;
    for (Timer *each = timers, *next; each; each = next) {
        next = each->next;
        each->may_be_readable = each->may_be_readable && is_readable(each);
        // A closed timer must not stay ready in an epoll instance.
        if ((each->may_be_readable || due_time(each) <= now) && is_closed(each)) {
            remove_timer(each);
            continue;
        }
        if (due_time(each) <= now) expire(each);
        if (due_time(each) < earliest) earliest = due_time(each);
    }
    return earliest;
}
