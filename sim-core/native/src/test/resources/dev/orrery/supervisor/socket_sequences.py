"""Makes seeded sequences of socket calls on loopback, and prints each call with its result.

Arguments: the first seed, the number of seeds, and "linux" or "simulated".
"""
import errno
import fcntl
import os
import random
import select
import signal
import socket
import struct
import sys
import termios
import time
from socket import IPPROTO_TCP, SOL_SOCKET

STEPS = 40
SERVER = '127.0.0.2'
OPTIONS = [(SOL_SOCKET, 'SO_KEEPALIVE'), (IPPROTO_TCP, 'TCP_KEEPIDLE'), (IPPROTO_TCP, 'TCP_KEEPINTVL'), (IPPROTO_TCP, 'TCP_KEEPCNT')]
PROPERTIES = [(SOL_SOCKET, name) for name in ('SO_TYPE', 'SO_DOMAIN', 'SO_PROTOCOL', 'SO_ACCEPTCONN', 'SO_REUSEADDR', 'SO_LINGER')]
EVENTS = ['POLLIN', 'POLLOUT', 'POLLERR', 'POLLHUP', 'POLLRDHUP']


def barrier_on_linux():
    """Returns a function that waits until all segments have arrived, however busy the machine is."""
    # Each processor handles its loopback segments in order, so a round trip on another connection comes after them.
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    with socket.create_server(('127.0.0.1', 0)) as listener:
        near = socket.create_connection(listener.getsockname())
        far = listener.accept()[0]

    def barrier():
        for sender, receiver in [(near, far), (far, near)] * 2:
            sender.send(b'.')
            receiver.recv(1)
    return barrier


class Sequence:
    """The sockets of one seed. Each method that takes a socket is a possible step."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        # This socket keeps other programs away from the port, also while the sequence has no listener.
        self.reservation = socket.socket()
        self.reservation.bind(('127.0.0.1', 0))
        self.address = (SERVER, self.reservation.getsockname()[1])
        self.sockets = []
        self.servers = []
        self.choices = []

    def choose(self, *values):
        self.choices.append(self.random.choice(values))
        return self.choices[-1]

    def add(self, s):
        s.setblocking(False)
        self.sockets.append(s)
        return s

    def create(self):
        s = self.add(socket.socket())
        # Otherwise, results on Linux would depend on the timers of TIME_WAIT and of Nagle's algorithm.
        s.setsockopt(SOL_SOCKET, socket.SO_REUSEADDR, 1)
        s.setsockopt(IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return s

    def describe(self, address):
        return 'server' if address == self.address else (address[0], 'a port' if address[1] else 0)

    def data(self):
        return bytes(self.random.choices(b'abcdefgh', k=self.choose(0, 1, 2, 5)))

    def new_socket(self, _):
        self.create()

    def new_server(self, _):
        s = self.create()
        s.bind(self.address)
        self.servers.append(s)
        if self.choose(True, True, True, False):
            s.listen(STEPS)

    def new_client(self, _):
        self.start(self.create())

    def start(self, s):
        if s in self.servers:
            return s.listen(STEPS)
        s.setblocking(self.choose(True, False))
        try:
            return s.connect(self.address)
        finally:
            s.setblocking(False)

    def accept(self, s):
        accepted, peer = self.random.choice(3 * [each for each in self.servers if each.fileno() >= 0] + [s]).accept()
        self.add(accepted)
        return self.describe(peer)

    def send(self, s):
        return s.send(self.data(), self.choose(0, socket.MSG_NOSIGNAL, socket.MSG_DONTWAIT))

    def sendto(self, s):
        return s.sendto(self.data(), self.address)

    def sendmsg(self, s):
        return s.sendmsg([self.data(), self.data()], [], 0, self.address if self.choose(True, False) else None)

    def writev(self, s):
        return os.writev(s.fileno(), [self.data(), self.data()])

    def sendfile(self, s):
        with open(__file__, 'rb') as file:
            return os.sendfile(s.fileno(), file.fileno(), self.choose(3, 9), self.choose(0, 1, 4))

    def receive(self, s):
        call = getattr(s, self.choose('recv', 'recvfrom', 'recvmsg'))
        return call(self.choose(1, 3, 100), *[0] * (call == s.recvmsg), self.choose(0, 0, socket.MSG_PEEK, socket.MSG_WAITALL))

    def readv(self, s):
        parts = [bytearray(self.choose(0, 2)), bytearray(self.choose(0, 9))]
        return os.readv(s.fileno(), parts), b''.join(parts)

    def unread(self, s):
        return struct.unpack('i', fcntl.ioctl(s, termios.FIONREAD, bytes(4)))

    def poll(self, s):
        poller = getattr(select, self.choose('poll', 'epoll'))()
        poller.register(s, select.POLLIN | select.POLLOUT | select.POLLRDHUP)
        events = sum(events for _, events in poller.poll(0))
        if events & select.POLLHUP:
            # A known difference: Linux omits these two once a socket is unconnected again. A read does not block in either case.
            events |= select.POLLIN | select.POLLRDHUP
        return [name for name in EVENTS if events & getattr(select, name)]

    def shutdown(self, s):
        try:
            s.shutdown(self.choose(socket.SHUT_WR, socket.SHUT_WR, socket.SHUT_RDWR))
        except OSError:
            # On Linux, even the failed call changes the socket. That is neither documented nor simulated.
            s.close()
            raise

    def close(self, s):
        s.close()

    def close_duplicate(self, s):
        s.dup().close()

    def linger(self, s):
        s.setsockopt(SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', self.choose(1, 1, 0), 0))

    def error(self, s):
        return errno.errorcode.get(s.getsockopt(SOL_SOCKET, socket.SO_ERROR))

    def name(self, s):
        return self.describe(getattr(s, self.choose('getsockname', 'getpeername'))())

    def set_option(self, s):
        level, name = self.choose(*OPTIONS)
        s.setsockopt(level, getattr(socket, name), self.choose(-1, 0, 127, 128, 40000))
        return s.getsockopt(level, getattr(socket, name))

    def get_option(self, s):
        level, name = self.choose(*PROPERTIES)
        return s.getsockopt(level, getattr(socket, name), self.choose(1, 4, 16))

    WEIGHTS = {new_socket: 1, new_server: 1, new_client: 3, start: 3, accept: 5, send: 5, sendto: 1, sendmsg: 1, writev: 1, sendfile: 1,
               receive: 8, readv: 2, unread: 1, poll: 8, shutdown: 3, close: 4, close_duplicate: 1, linger: 2, error: 2, name: 3,
               set_option: 1, get_option: 1}

    def take(self, step):
        """Takes a step on a random socket, and returns its description."""
        s = self.random.choice([each for each in self.sockets if each.fileno() >= 0][-4:] or [self.create()])
        self.choices = []
        try:
            result = step(self, s)
        except OSError as failure:
            result = errno.errorcode[failure.errno]
        broken = ' and SIGPIPE' if signal.sigtimedwait([signal.SIGPIPE], 0) else ''
        return f'{step.__name__} {self.sockets.index(s)} {self.choices} gives {result}{broken}'

    def steps(self):
        opening = [Sequence.new_server, Sequence.new_client, Sequence.accept]
        return opening + self.random.choices(list(self.WEIGHTS), self.WEIGHTS.values(), k=STEPS - len(opening))


def main(first, count, machine):
    settle = barrier_on_linux() if machine == 'linux' else lambda: time.sleep(0.01)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGPIPE])
    for seed in range(int(first), int(first) + int(count)):
        sequence = Sequence(seed)
        for step in sequence.steps():
            print(f'seed {seed}: {sequence.take(step)}')
            settle()
        for each in sequence.sockets + [sequence.reservation]:
            each.close()


main(*sys.argv[1:])
