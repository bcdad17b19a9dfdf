// The table of TCP sockets. Each is really a Unix socket, which delivers immediately and has no timers. Its abstract name holds its index. The kernel
// frees that name with the last file descriptor, so close, dup and fork need no stop.
#include "sockets.h"

#define MARK '!'

// The index in the name at which the supervisor accepts its ends.
#define MEETING -1

typedef struct {
    sa_family_t family;
    char zero, mark;
    int32_t index;
    // Without a network namespace, all supervisors share the abstract names.
    pid_t supervisor;
} Name;

Socket **sockets;
int socket_count;

static Name name_of(int index) { return (Name){.family = AF_UNIX, .mark = MARK, .index = index, .supervisor = getpid()}; }

static int bind_to(int file, int index) {
    Name name = name_of(index);
    return bind(file, (struct sockaddr *)&name, sizeof name);
}

static void fix_buffer(int file) { MUST(setsockopt(file, SOL_SOCKET, SO_SNDBUF, &(int){BUFFER_BYTES}, sizeof(int))); }

bool is_open(const Socket *s) {
    static int probe = -1;
    if (s->listener) return true;
    if (probe < 0) probe = MUST(socket(AF_UNIX, SOCK_STREAM, 0));
    if (bind_to(probe, s->index)) return true;
    close(probe);
    probe = -1;
    return false;
}

Socket *add_socket(void) {
    // The search continues where it has ended, so that it rarely probes the same open sockets again.
    static int next;
    for (int tried = 0;; tried++, next++) {
        if (tried == socket_count) {
            next = socket_count;
            socket_count = 2 * socket_count + 1;
            sockets = resize(sockets, socket_count * sizeof *sockets);
            for (int i = next; i < socket_count; i++) {
                sockets[i] = resize(NULL, sizeof(Socket));
                *sockets[i] = (Socket){.index = i, .end = -1};
            }
        }
        next %= socket_count;
        Socket *s = sockets[next];
        if (s->end >= 0 || is_open(s)) continue;
        *s = (Socket){.index = next++, .end = -1, .options = default_options()};
        return s;
    }
}

void label_socket(Socket *s, int copy) {
    MUST(bind_to(copy, s->index));
    fix_buffer(copy);
    struct stat status;
    MUST(fstat(copy, &status));
    s->inode = status.st_ino;
}

Socket *find_socket(int copy) {
    Name name = {0};
    socklen_t length = sizeof name;
    if (getsockname(copy, (struct sockaddr *)&name, &length) || length != sizeof name || name.zero || name.mark != MARK) return NULL;
    return name.index >= 0 && name.index < socket_count ? sockets[name.index] : NULL;
}

Socket *use_socket(Thread *t, int copy) {
    Socket *s = find_socket(copy);
    if (s) {
        s->user = t->process;
        s->file = t->arg[0];
    }
    return s;
}

int create_end(int copy) {
    Name name = name_of(MEETING);
    int meeting = MUST(socket(AF_UNIX, SOCK_STREAM, 0));
    MUST(bind_to(meeting, MEETING));
    MUST(listen(meeting, 1));
    MUST(connect(copy, (struct sockaddr *)&name, sizeof name));
    int end = MUST(accept4(meeting, NULL, NULL, SOCK_NONBLOCK));
    close(meeting);
    fix_buffer(end);
    return end;
}
