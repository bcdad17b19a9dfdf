// The node's network interfaces, which programs list through a netlink socket. That socket is really a file in memory with the pending response.
#include "supervisor.h"

#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/socket.h>

// The mode that marks such a file.
#define NETLINK_MODE (S_IFREG | S_ISVTX | S_IXOTH)

#define PORT_ID 1
#define MAX_RESPONSE_BYTES 512

typedef struct {
    struct nlmsghdr header;
    char body[128];
} Message;

Outcome open_netlink(Thread *t) {
    if ((int)t->arg[2] != NETLINK_ROUTE) return respond(t, -EPROTONOSUPPORT);
    long file = perform(t, SYS_memfd_create, (uint64_t[6]){pass_path("netlink"), t->arg[1] & SOCK_CLOEXEC ? MFD_CLOEXEC : 0});
    if (file >= 0) {
        int copy = MUST(borrow(t, file));
        MUST(fchmod(copy, NETLINK_MODE));
        close(copy);
    }
    return respond(t, file);
}

bool is_netlink(int copy) {
    struct stat status;
    return !fstat(copy, &status) && status.st_mode == NETLINK_MODE && !status.st_nlink;
}

static void append(Message *message, const void *bytes, size_t length) {
    memcpy(message->body + message->header.nlmsg_len - sizeof message->header, bytes, length);
    message->header.nlmsg_len += NLMSG_ALIGN(length);
}

static void add_attribute(Message *message, int type, const void *value, size_t length) {
    append(message, &(struct rtattr){RTA_LENGTH(length), type}, sizeof(struct rtattr));
    append(message, value, length);
}

static void describe_interface(Message *message, int index) {
    bool is_local = index == 1;
    const char *name = is_local ? "lo" : "eth0";
    uint32_t address = htonl(is_local ? INADDR_LOOPBACK : own_address);
    if (message->header.nlmsg_type == RTM_NEWLINK) {
        struct ifinfomsg link = {.ifi_type = is_local ? ARPHRD_LOOPBACK : ARPHRD_ETHER, .ifi_index = index,
                                 .ifi_flags = IFF_UP | IFF_RUNNING | (is_local ? IFF_LOOPBACK : 0)};
        unsigned char hardware[6] = {is_local ? 0 : 2};
        if (!is_local) memcpy(hardware + 2, &address, sizeof address);
        append(message, &link, sizeof link);
        add_attribute(message, IFLA_IFNAME, name, strlen(name) + 1);
        add_attribute(message, IFLA_ADDRESS, hardware, sizeof hardware);
        uint32_t packet_bytes = is_local ? 65536 : 1500;
        add_attribute(message, IFLA_MTU, &packet_bytes, sizeof packet_bytes);
    } else {
        struct ifaddrmsg subnet = {AF_INET, is_local ? 8 : 16, IFA_F_PERMANENT, is_local ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE, index};
        append(message, &subnet, sizeof subnet);
        add_attribute(message, IFA_ADDRESS, &address, sizeof address);
        add_attribute(message, IFA_LOCAL, &address, sizeof address);
        add_attribute(message, IFA_LABEL, name, strlen(name) + 1);
    }
}

static Outcome handle_request(Thread *t, int copy) {
    Message request = {0};
    peek(t, t->arg[1], &request, sizeof request.header + sizeof(struct rtgenmsg));
    int type = request.header.nlmsg_type;
    if ((type != RTM_GETLINK && type != RTM_GETADDR) || !(request.header.nlmsg_flags & NLM_F_DUMP)) {
        return refuse(t, "a netlink request for anything but the list of interfaces", EOPNOTSUPP);
    }
    struct nlmsghdr header = {sizeof header, type == RTM_GETLINK ? RTM_NEWLINK : RTM_NEWADDR, NLM_F_MULTI, request.header.nlmsg_seq, PORT_ID};
    int count = type == RTM_GETADDR && request.body[0] == AF_INET6 ? 0 : 2;
    for (int index = 1; index <= count; index++) {
        Message message = {.header = header};
        describe_interface(&message, index);
        MUST(write(copy, &message, message.header.nlmsg_len));
    }
    header.nlmsg_type = NLMSG_DONE;
    Message end = {.header = header};
    append(&end, &(int){0}, sizeof(int));
    MUST(write(copy, &end, end.header.nlmsg_len));
    return respond(t, t->arg[2]);
}

static void poke_name(Thread *t, uint64_t address, uint64_t length_address, uint32_t port) {
    struct sockaddr_nl name = {.nl_family = AF_NETLINK, .nl_pid = port};
    socklen_t space;
    if (!address || !peek(t, length_address, &space, sizeof space)) return;
    poke(t, address, &name, space < sizeof name ? space : sizeof name);
    poke(t, length_address, &(socklen_t){sizeof name}, sizeof space);
}

static Outcome deliver_response(Thread *t, int copy) {
    char response[MAX_RESPONSE_BYTES];
    size_t length = MUST(pread(copy, response, sizeof response, 0));
    if (!length) return refuse(t, "waiting for a netlink message", EAGAIN);
    struct iovec buffer = {(void *)t->arg[1], t->arg[2]};
    int flags = t->arg[t->number == SYS_recvmsg ? 2 : 3];
    if (t->number == SYS_recvmsg) {
        struct msghdr header;
        if (!peek(t, t->arg[1], &header, sizeof header) || !peek(t, (uint64_t)header.msg_iov, &buffer, sizeof buffer)) return respond(t, -EFAULT);
        header.msg_controllen = 0;
        header.msg_flags = buffer.iov_len < length ? MSG_TRUNC : 0;
        poke(t, t->arg[1], &header, sizeof header);
        poke_name(t, (uint64_t)header.msg_name, t->arg[1] + offsetof(struct msghdr, msg_namelen), 0);
    } else {
        poke_name(t, t->arg[4], t->arg[5], 0);
    }
    size_t count = buffer.iov_len < length ? buffer.iov_len : length;
    poke(t, (uint64_t)buffer.iov_base, response, count);
    if (!(flags & MSG_PEEK)) {
        MUST(ftruncate(copy, 0));
        MUST(lseek(copy, 0, SEEK_SET));
    }
    return respond(t, flags & MSG_TRUNC ? length : count);
}

Outcome use_netlink(Thread *t, int copy) {
    struct sockaddr_nl name = {0};
    switch (t->number) {
    case SYS_bind:
        peek(t, t->arg[1], &name, sizeof name);
        return name.nl_groups ? refuse(t, "a subscription to netlink events", EPERM) : respond(t, 0);
    case SYS_getsockname:
        poke_name(t, t->arg[1], t->arg[2], PORT_ID);
        return respond(t, 0);
    case SYS_sendto: case SYS_write: return handle_request(t, copy);
    case SYS_recvfrom: case SYS_recvmsg: return deliver_response(t, copy);
    default: return refuse(t, "this use of a netlink socket", EOPNOTSUPP);
    }
}
