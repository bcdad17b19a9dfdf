// TCP sockets. Each is really a Unix socket, which delivers immediately and has no timers. Its abstract name holds the address that the program
// sees, and the supervisor has its other end.
#include "supervisor.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

// The kernel's default depends on the real machine.
#define BUFFER_BYTES 65536

#define FIRST_EPHEMERAL_PORT 32768
#define EPHEMERAL_PORTS 28232
#define MARK '!'

uint32_t own_address;

typedef struct {
    sa_family_t family;
    char zero, mark;
    // The connection, in the name of the supervisor's end.
    int32_t stream;
    // Without a network namespace, all supervisors share the abstract names.
    pid_t supervisor;
    struct sockaddr_in address;
} Name;

static Name name_of(uint32_t address, int port, int stream) {
    return (Name){AF_UNIX, 0, MARK, stream, getpid(), {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(address)}}};
}

static uint32_t address_in(const Name *name) { return ntohl(name->address.sin_addr.s_addr); }

static bool is_loopback(uint32_t address) { return address >> 24 == 127; }

static int bind_to(int file, Name name) { return bind(file, (struct sockaddr *)&name, sizeof name) ? -errno : 0; }

static int connect_to(int file, Name name) { return connect(file, (struct sockaddr *)&name, sizeof name) ? -errno : 0; }

// Gets the name of one end of a socket, and returns whether it stands for a TCP address.
static bool get_name(int file, bool is_peer, Name *name) {
    *name = (Name){0};
    (is_peer ? getpeername : getsockname)(file, (struct sockaddr *)name, &(socklen_t){sizeof *name});
    return !name->zero && name->mark == MARK;
}

static int with_fixed_buffer(int file) {
    setsockopt(file, SOL_SOCKET, SO_SNDBUF, &(int){BUFFER_BYTES}, sizeof(int));
    return file;
}

static int bind_any_port(int file, uint32_t address) {
    // A random first port, so that late segments for an earlier boot do not reach new connections.
    static unsigned next;
    if (!next) next = next_random() % EPHEMERAL_PORTS;
    int result = -EADDRINUSE;
    for (int i = 0; i < EPHEMERAL_PORTS && result == -EADDRINUSE; i++) {
        result = bind_to(file, name_of(address, FIRST_EPHEMERAL_PORT + ++next % EPHEMERAL_PORTS, 0));
    }
    return result;
}

Outcome open_socket(Thread *t) {
    int domain = t->arg[0];
    if (domain == AF_UNIX) return RUNS;
    // The node has neither IPv6 nor netlink. Programs try both and do without.
    if (domain != AF_INET) return respond(t, -EAFNOSUPPORT);
    if ((t->arg[1] & 0xF) != SOCK_STREAM) return refuse(t, "UDP", EPROTONOSUPPORT);
    long file = perform(t, SYS_socket, (uint64_t[6]){AF_UNIX, t->arg[1]});
    if (file >= 0) close(with_fixed_buffer(borrow(t, file)));
    return respond(t, file);
}

static bool peek_address(Thread *t, uint32_t *address, int *port) {
    struct sockaddr_in given;
    if (!peek(t, t->arg[1], &given, sizeof given) || given.sin_family != AF_INET) return false;
    *address = ntohl(given.sin_addr.s_addr);
    *port = ntohs(given.sin_port);
    return true;
}

Outcome bind_socket(Thread *t) {
    uint32_t address;
    int port;
    if (!peek_address(t, &address, &port)) return has_namespaces ? RUNS : use_unix_socket(t);
    if (address && address != own_address && !is_loopback(address)) return respond(t, -EADDRNOTAVAIL);
    int copy = borrow(t, t->arg[0]);
    int result = port ? bind_to(copy, name_of(address, port, 0)) : bind_any_port(copy, address);
    close(copy);
    return respond(t, result);
}

Outcome listen_socket(Thread *t) {
    Name name;
    int copy = borrow(t, t->arg[0]);
    if (get_name(copy, false, &name)) send_frame((Frame){.type = LISTEN, .first = address_in(&name), .second = ntohs(name.address.sin_port)}, NULL);
    close(copy);
    return RUNS;
}

static int32_t *keep_alive_of(int copy) {
    struct stat status;
    MUST(fstat(copy, &status));
    return inode_of(&status)->keep_alive;
}

static void send_keep_alive(int copy) {
    Name peer;
    if (get_name(copy, true, &peer)) send_frame((Frame){.type = KEEP_ALIVE, .id = peer.stream, .length = 4 * sizeof(int32_t)}, keep_alive_of(copy));
}

static Outcome connect_copy(Thread *t, int copy, uint32_t address, int port) {
    static int last_stream;
    Name own, peer;
    if (get_name(copy, true, &peer)) {
        int error = take_connect_error(peer.stream);
        return respond(t, error ? -error : -EISCONN);
    }
    if (!get_name(copy, false, &own)) bind_any_port(copy, 0);
    get_name(copy, false, &own);
    peer = name_of(address, port, ++last_stream);
    int meeting = MUST(socket(AF_UNIX, SOCK_STREAM, 0));
    MUST(bind_to(meeting, peer));
    MUST(listen(meeting, 1));
    int result = connect_to(copy, peer), end = result ? -1 : with_fixed_buffer(MUST(accept4(meeting, NULL, NULL, SOCK_NONBLOCK)));
    close(meeting);
    if (result) return respond(t, result);
    int32_t own_port = ntohs(own.address.sin_port);
    send_frame((Frame){.type = CONNECT, .id = peer.stream, .first = address, .second = port, .length = sizeof own_port}, &own_port);
    if (*keep_alive_of(copy)) send_keep_alive(copy);
    if (fcntl(copy, F_GETFL) & O_NONBLOCK) {
        // A full buffer keeps the socket from being writable until the simulated connection is established.
        static const char filler[BUFFER_BYTES];
        add_stream(peer.stream, end, false, MUST(write(copy, filler, sizeof filler)), 0);
        return respond(t, -EINPROGRESS);
    }
    add_stream(peer.stream, end, false, 0, t->id);
    t->state = HELD;
    return YIELDS;
}

Outcome connect_socket(Thread *t) {
    uint32_t address;
    int port;
    if (!peek_address(t, &address, &port)) return has_namespaces ? RUNS : use_unix_socket(t);
    int copy = borrow(t, t->arg[0]);
    Outcome outcome = copy < 0 ? respond(t, -EBADF) : connect_copy(t, copy, address, port);
    close(copy);
    return outcome;
}

// Passes a connection that the simulated network has accepted to the listening socket.
void deliver_connection(Frame frame, const char *data) {
    struct {
        uint32_t address, port;
    } peer;
    memcpy(&peer, data, sizeof peer);
    int end = with_fixed_buffer(MUST(socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0)));
    MUST(bind_to(end, name_of(peer.address, peer.port, frame.id)));
    int result = connect_to(end, name_of(frame.first, frame.second, 0));
    if (!result) {
        add_stream(frame.id, end, true, 0, 0);
        return;
    }
    close(end);
    send_frame((Frame){.type = CLOSE, .id = frame.id}, NULL);
    if (result == -ECONNREFUSED) send_frame((Frame){.type = UNLISTEN, .first = frame.first, .second = frame.second}, NULL);
}

// Writes the address of one end of a socket where the second and third arguments point. Returns false for a real Unix socket.
static bool poke_address(Thread *t, int copy, bool is_peer) {
    Name name, peer;
    socklen_t room = 0;
    if (!get_name(copy, is_peer, &name)) return false;
    if (!is_peer && !address_in(&name) && get_name(copy, true, &peer)) {
        name.address.sin_addr.s_addr = htonl(is_loopback(address_in(&peer)) ? INADDR_LOOPBACK : own_address);
    }
    peek(t, t->arg[2], &room, sizeof room);
    socklen_t length = sizeof name.address;
    poke(t, t->arg[1], &name.address, room < length ? room : length);
    poke(t, t->arg[2], &length, sizeof length);
    return true;
}

void finish_accept(Thread *t, int file) {
    int copy = with_fixed_buffer(borrow(t, file));
    if (!poke_address(t, copy, true) && t->arg[1]) {
        poke(t, t->arg[1], &(sa_family_t){AF_UNIX}, sizeof(sa_family_t));
        poke(t, t->arg[2], &(socklen_t){sizeof(sa_family_t)}, sizeof(socklen_t));
    }
    close(copy);
}

Outcome socket_address(Thread *t) {
    int copy = borrow(t, t->arg[0]);
    bool is_tcp = poke_address(t, copy, t->number == SYS_getpeername);
    close(copy);
    return is_tcp ? respond(t, 0) : RUNS;
}

// Returns the index of an option in Inode.keep_alive; -1 for other options.
static int keep_alive_index(int level, int option) {
    if (level == SOL_SOCKET) return option == SO_KEEPALIVE ? 0 : -1;
    if (level != IPPROTO_TCP) return -1;
    return option == TCP_KEEPIDLE ? 1 : option == TCP_KEEPINTVL ? 2 : option == TCP_KEEPCNT ? 3 : -1;
}

Outcome set_socket_option(Thread *t) {
    int level = t->arg[1], option = t->arg[2], index = keep_alive_index(level, option), copy;
    if (index >= 0 && (copy = borrow(t, t->arg[0])) >= 0) {
        peek(t, t->arg[3], &keep_alive_of(copy)[index], sizeof(int32_t));
        if (!index || *keep_alive_of(copy)) send_keep_alive(copy);
        close(copy);
    }
    bool is_kept = level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO || option == SO_REUSEADDR);
    return is_kept ? RUNS : respond(t, 0);
}

Outcome get_socket_option(Thread *t) {
    int level = t->arg[1], option = t->arg[2], index = keep_alive_index(level, option), value = 0;
    int copy = borrow(t, t->arg[0]);
    if (copy < 0) return respond(t, -EBADF);
    Name peer;
    bool is_real = level == SOL_SOCKET;
    if (index >= 0) {
        value = keep_alive_of(copy)[index];
        is_real = false;
    } else if (is_real && (option == SO_SNDBUF || option == SO_RCVBUF)) {
        value = BUFFER_BYTES;
        is_real = false;
    } else if (is_real && option == SO_ERROR && get_name(copy, true, &peer)) {
        value = take_connect_error(peer.stream);
        is_real = !value;
    }
    close(copy);
    if (is_real) return RUNS;
    poke(t, t->arg[3], &value, sizeof value);
    poke(t, t->arg[4], &(socklen_t){sizeof value}, sizeof(socklen_t));
    return respond(t, 0);
}
