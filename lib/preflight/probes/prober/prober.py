# Asks other hosts what only two of them can show together, and answers them: ports, echoes, path MTU, clocks, ARP, VRRP and bandwidth.
#
# It does what lines on its standard input tell it: `run` begins all that was asked before, at the same time, and `done` is told when the last
# of it is over. It ends with its standard input, at its own deadline, and at SIGALRM whatever it hangs in; all that it has made is sockets,
# addresses that expire, and an unnamed network namespace that the kernel removes with the process.
# Python 3.6 and later; not asyncio, which takes several times as long to start.
#
# A question is `slipway NONCE SEQUENCE`, the answer `slipway NONCE INDEX SEQUENCE RECEIVED SENT` with both times by the clock of who answers,
# in seconds: what reaches a port also carries the clock (RFC 5905, 8: offset and delay from four times).
import ctypes
import errno
import fcntl
import glob
import heapq
import os
import random
import re
import select
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
from types import SimpleNamespace

# what its listeners answer to
nonce = os.environ['nonce']
# the place of this host in the plan
index = int(os.environ['index'])
# seconds after the last order until it ends
life = int(os.environ['life'])

signal.alarm(life)
signal.signal(signal.SIGPIPE, signal.SIG_IGN)
# PR_SET_NAME: another check sees its ports
ctypes.CDLL(None).prctl(15, b'slipway-probe', 0, 0, 0)


def tell(*words):
    sys.stdout.write(' '.join(str(word) for word in words) + '\n')
    sys.stdout.flush()


# ---- what is waited for ----

timers = []
readers = {}
writers = {}


def after(seconds, action):
    heapq.heappush(timers, (time.monotonic() + seconds, next(order), action))


# timers of the same moment go by their order
order = iter(range(sys.maxsize))


def on_read(of, action):
    readers[of.fileno()] = action


def on_write(of, action):
    if action:
        writers[of.fileno()] = action
    else:
        writers.pop(of.fileno(), None)


def shut(of):
    if of.fileno() >= 0:
        readers.pop(of.fileno(), None)
        writers.pop(of.fileno(), None)
        of.close()


def opened(kind, family=socket.AF_INET, protocol=0):
    new = socket.socket(family, kind, protocol)
    new.setblocking(False)
    return new


def received(of, size):
    """Each packet that is there, with its sender."""
    while True:
        try:
            yield of.recvfrom(size)
        except OSError:
            return


def name_of(number):
    return errno.errorcode.get(number or 0, f'E{number}')


# ---- jobs: asked for by lines, begun by `run` ----


# questions begin at any time within `spread` seconds: many hosts at once would only measure their own queues
jobs = SimpleNamespace(waiting=[], open=0, running=False, spread=0.0)


def job(begin, at_once=False):
    """`begin` ends it by `ended`."""
    jobs.open += 1
    jobs.waiting.append(begin if at_once or jobs.spread == 0 else lambda: after(random.random() * jobs.spread, begin))


def ended():
    jobs.open -= 1
    finish()


def finish():
    if jobs.open > 0 or not jobs.running:
        return
    for peer, (delay, offset) in sorted(clocks.items()):
        tell('time', peer, f'{delay * 1000:.3f}', f'{offset * 1000:.3f}')
    clocks.clear()
    jobs.running = False
    tell('done')


def run():
    signal.alarm(life)
    jobs.running = True
    begun, jobs.waiting = jobs.waiting, []
    for begin in begun:
        begin()
    finish()


def set_spread(seconds):
    jobs.spread = float(seconds)


# ---- clocks ----

# by peer: the quickest exchange's delay, and its offset
clocks = {}


# for tests on hosts that share one clock: what is added to the clock of this host, seconds
added = SimpleNamespace(skew=0.0)


def now():
    return time.time() + added.skew


def set_skew(milliseconds):
    added.skew = float(milliseconds) / 1000


def compare(peer, asked, got, answered, heard):
    delay = (heard - asked) - (answered - got)
    if peer not in clocks or delay < clocks[peer][0]:
        clocks[peer] = (delay, ((got - asked) + (answered - heard)) / 2)


# ---- listeners ----

listening = {}


def answer(question, got):
    match = re.match(r'slipway (\w+) (\d+)\n?$', question)
    if match and match.group(1) == nonce:
        return f'slipway {nonce} {index} {match.group(2)} {got:.6f} {now():.6f}\n'.encode()


def listen(kind, address, port):
    if (kind, address, port) in listening:
        return tell('bound', kind, port, 'ok')
    own = opened(socket.SOCK_STREAM if kind == 'tcp' else socket.SOCK_DGRAM)
    try:
        if kind == 'tcp':
            own.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        own.bind((address, int(port)))
        if kind == 'tcp':
            own.listen(256)
    except OSError as error:
        own.close()
        return tell('bound', kind, port, name_of(error.errno))

    def accept():
        while True:
            try:
                serve(own.accept()[0])
            except OSError:
                return

    def reply():
        for data, asker in received(own, 9000):
            said = answer(data.decode('latin1'), now())
            try:
                if said:
                    own.sendto(said, asker)
            except OSError:
                pass

    listening[kind, address, port] = own
    on_read(own, accept if kind == 'tcp' else reply)
    tell('bound', kind, port, 'ok')


def serve(client):
    """Answers questions; after `stream NONCE` it counts what comes, and tells that."""
    client.setblocking(False)
    text, counts = '', False
    count = first = last = 0

    def read():
        nonlocal text, counts, count, first, last
        try:
            data = client.recv(1048576 if counts else 4096)
            if counts and data:
                last = time.monotonic()
                if first:
                    count += len(data)
                else:
                    first = last
                return
            if counts:
                client.send(f'slipway {nonce} {index} {count} {last - first:.6f}\n'.encode())
                return shut(client)
            got = now()
            text += data.decode('latin1')
            if not data or len(text) > 4096:
                return shut(client)
            while '\n' in text:
                line, text = text.split('\n', 1)
                if line == 'stream ' + nonce:
                    counts = True
                    return
                said = answer(line, got)
                if not said:
                    return shut(client)
                client.send(said)
        except BlockingIOError:
            pass
        except OSError:
            shut(client)

    on_read(client, read)


# ---- questions to ports ----

expected = re.compile(r'slipway (\w+) (\d+) (\d+) ([\d.]+) ([\d.]+)\n$')


# so many at once: a host has only so many descriptors
connections = SimpleNamespace(most=128, open=0, waiting=[])


def connect_next():
    while connections.open < connections.most and connections.waiting:
        connections.open += 1
        connections.waiting.pop(0)()


def ask_tcp(peer, address, port, times):
    def begin():
        connections.waiting.append(lambda: converse(int(peer), address, port, int(times)))
        connect_next()

    job(begin)


def converse(peer, address, port, times):
    own = opened(socket.SOCK_STREAM)
    text, over, up = '', False, False
    asked = sequence = 0

    def end(*words):
        nonlocal over
        if over:
            return
        over = True
        shut(own)
        tell('tcp', peer, port, *words)
        connections.open -= 1
        ended()
        connect_next()

    def ask():
        nonlocal asked, sequence
        sequence += 1
        asked = now()
        try:
            own.send(f'slipway {nonce} {sequence}\n'.encode())
        except OSError as error:
            end(name_of(error.errno))

    def read():
        nonlocal text
        try:
            data = own.recv(4096)
        except BlockingIOError:
            return
        except OSError as error:
            return end(name_of(error.errno))
        heard = now()
        text += data.decode('latin1')
        odd = text.encode('latin1')[:40].hex()
        if not data:
            return end('wrong', odd) if text else end('closed')
        if '\n' not in text and len(text) < 200:
            return
        match = expected.match(text)
        if not match or match.group(1) != nonce:
            return end('wrong', odd)
        if int(match.group(2)) != peer:
            return end('other', match.group(2))
        compare(peer, asked, float(match.group(4)), float(match.group(5)), heard)
        text = ''
        if sequence < times:
            ask()
        else:
            end('ok')

    def connected():
        nonlocal up
        number = own.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if number:
            return end(name_of(number))
        up = True
        on_write(own, None)
        on_read(own, read)
        after(3, lambda: end('silent'))
        ask()

    number = own.connect_ex((address, int(port)))
    if number and number != errno.EINPROGRESS:
        return end(name_of(number))
    after(4, lambda: None if up else end('timed-out'))
    on_write(own, connected)


def ask_udp(peer, address, port, times):
    peer, times = int(peer), int(times)

    def begin():
        own = opened(socket.SOCK_DGRAM)
        sent, got = {}, 0
        over = refused = False
        odd = ''
        try:
            own.connect((address, int(port)))
        except OSError as error:
            own.close()
            tell('udp', peer, port, times, 0, name_of(error.errno))
            return ended()

        def end():
            nonlocal over
            if over:
                return
            over = True
            shut(own)
            state = 'ok' if got else 'wrong ' + odd if odd else 'ECONNREFUSED' if refused else 'timed-out'
            tell('udp', peer, port, len(sent) or 1, got, state)
            ended()

        def read():
            nonlocal got, refused, odd
            while not over:
                try:
                    data = own.recv(9000)
                except OSError as error:
                    refused = refused or error.errno == errno.ECONNREFUSED
                    return
                heard = now()
                match = expected.match(data.decode('latin1'))
                if match and match.group(1) == nonce and int(match.group(2)) == peer:
                    asked = sent.get(int(match.group(3)))
                    # a packet may come twice
                    if asked:
                        sent[int(match.group(3))] = None
                        got += 1
                        compare(peer, asked, float(match.group(4)), float(match.group(5)), heard)
                        if got == times:
                            end()
                elif not odd:
                    odd = data[:40].hex()

        def ask(sequence):
            nonlocal refused
            if over:
                return
            sent[sequence] = now()
            try:
                own.send(f'slipway {nonce} {sequence}'.encode())
            except OSError as error:
                refused = refused or error.errno == errno.ECONNREFUSED

        on_read(own, read)
        for sequence in range(1, times + 1):
            after((sequence - 1) * 0.1 + random.random() * 0.05, lambda sequence=sequence: ask(sequence))
        after(times * 0.1 + 1, end)

    job(begin)


def stream(peer, address, port, seconds):
    """Sends as much as goes in so many seconds; who counts it tells how much and how long it took."""

    def begin():
        own = opened(socket.SOCK_STREAM)
        chunk = b'\0' * 262144
        text, over, until = '', False, 0

        def end(*words):
            nonlocal over
            if over:
                return
            over = True
            shut(own)
            tell('stream', peer, *words)
            ended()

        def read():
            nonlocal text
            try:
                data = own.recv(4096)
            except BlockingIOError:
                return
            except OSError as error:
                return end(name_of(error.errno))
            text += data.decode('latin1')
            match = re.match(r'slipway (\w+) (\d+) (\d+) ([\d.]+)\n', text)
            if match and match.group(1) == nonce and match.group(2) == peer:
                return end('ok', match.group(3), match.group(4))
            if not data:
                end('closed')

        def write():
            nonlocal until
            try:
                if not until:
                    number = own.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
                    if number:
                        return end(name_of(number))
                    own.send((f'stream {nonce}\n').encode())
                    until = time.monotonic() + float(seconds)
                if time.monotonic() >= until:
                    on_write(own, None)
                    own.shutdown(socket.SHUT_WR)
                else:
                    own.send(chunk)
            except BlockingIOError:
                pass
            except OSError as error:
                end(name_of(error.errno))

        number = own.connect_ex((address, int(port)))
        if number and number != errno.EINPROGRESS:
            return end(name_of(number))
        after(float(seconds) + 8, lambda: end('timed-out'))
        on_read(own, read)
        on_write(own, write)

    job(begin, at_once=True)


# ---- echo requests: reach, delay and loss, and the largest packet that passes whole ----

identifier = os.getpid() & 0xFFFF
# who waits for the answer, by sequence
echoes = {}
echo_sockets = {}
# the kernel reads them later
programs = []


def attach(to, *program):
    """Only what this program of the Berkeley packet filter lets through: all raw sockets of a host see all packets."""
    packed = ctypes.create_string_buffer(b''.join(struct.pack('HBBI', *line) for line in program))
    programs.append(packed)
    # SO_ATTACH_FILTER
    to.setsockopt(socket.SOL_SOCKET, 26, struct.pack('HL', len(program), ctypes.addressof(packed)))


def echo_socket(whole):
    if whole in echo_sockets:
        return echo_sockets[whole]
    own = echo_sockets[whole] = opened(socket.SOCK_RAW, protocol=socket.IPPROTO_ICMP)
    # answers with our identifier
    attach(own, (0xB1, 0, 0, 0), (0x48, 0, 0, 4), (0x15, 0, 1, identifier), (6, 0, 0, 0xFFFF), (6, 0, 0, 0))
    own.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4194304)
    if whole:
        # IP_MTU_DISCOVER = IP_PMTUDISC_PROBE: may not be fragmented, whatever is remembered of the path
        own.setsockopt(socket.IPPROTO_IP, 10, 3)
    # SO_TIMESTAMP: the kernel notes when a packet came
    own.setsockopt(socket.SOL_SOCKET, 29, 1)

    def read():
        while True:
            try:
                packet, notes, _, _ = own.recvmsg(65535, 64)
            except OSError:
                return
            heard = time.time()
            for level, kind, data in notes:
                if level == socket.SOL_SOCKET and kind == 29 and len(data) >= 16:
                    seconds, microseconds = struct.unpack('qq', data[:16])
                    heard = seconds + microseconds / 1e6
            head = (packet[0] & 15) * 4
            if len(packet) >= head + 8 and packet[head] == 0:
                action = echoes.pop(struct.unpack('!H', packet[head + 6 : head + 8])[0], None)
                if action:
                    action(heard)

    on_read(own, read)
    return own


sequences = iter(range(1, sys.maxsize))


def echo(address, size, action, whole=False):
    """The moment at which it was sent; `action` gets the one of the answer."""
    own = echo_socket(whole)
    sequence = next(sequences) & 0xFFFF
    data = b's' * (size - 28)
    words = struct.pack('!BBHHH', 8, 0, 0, identifier, sequence) + data + b'\0' * (size & 1)
    total = sum(struct.unpack(f'!{len(words) // 2}H', words))
    total = (total & 0xFFFF) + (total >> 16)
    total += total >> 16
    echoes[sequence] = action
    asked = time.time()
    try:
        own.sendto(struct.pack('!BBHHH', 8, 0, ~total & 0xFFFF, identifier, sequence) + data, (address, 0))
    except OSError:
        echoes.pop(sequence, None)
    return asked


def ping(peer, address, times, every):
    times, every = int(times), int(every) / 1000

    def begin():
        took, over = [], False

        def end():
            nonlocal over
            if over:
                return
            over = True
            figures = (min(took), sum(took) / len(took), max(took)) if took else ()
            tell('ping', peer, times, len(took), *[f'{figure:.3f}' for figure in figures])
            ended()

        def ask():
            def heard(at):
                took.append(max(0, (at - asked) * 1000))
                if len(took) == times:
                    end()

            asked = echo(address, 84, heard)

        phase = random.random() * every
        for number in range(times):
            after(phase + number * every, ask)
        after(phase + times * every + 2, end)

    job(begin, at_once=True)


def largest(address, tries, wanted, action):
    """`action` gets the largest of these sizes that is answered, or 0."""
    most, over = 0, False

    def end():
        nonlocal over
        if not over:
            over = True
            action(most)

    def ask(size):
        def heard(_):
            nonlocal most
            most = max(most, size)
            if size == max(wanted):
                end()

        if not over and size > most:
            echo(address, size, heard, whole=True)

    for number in range(tries):
        for size in wanted:
            after(number * 0.15, lambda size=size: ask(size))
    after((tries - 1) * 0.15 + 0.6, end)


def path_mtu(peer, address, whole=None):
    """The size of the interface itself first, then sixteen at once between what passes and what doesn't. With `whole` only the first is
    asked, and nothing is told when it doesn't pass."""

    def begin():
        top = route_mtu(address)

        def end(found):
            tell('mtu', peer, top, found)
            ended()

        def narrow(low, high):
            if high - low <= 1:
                # a lost packet must not look like a narrow path
                return largest(address, 6, [top], lambda found: end(found or low))
            step = (high - low) / 17
            some = sorted({int(low + step * part + 0.5) for part in range(1, 17)} - {low, high})
            largest(address, 2, some, lambda found: narrow(found or low, next((size for size in some if size > found), high)))

        def first(found):
            if found == top:
                end(top)
            elif whole:
                ended()
            else:
                largest(address, 3, [576], lambda small: narrow(576, top) if small else end(0))

        largest(address, 3, [top], first)

    job(begin)


# ---- what is said on the network card itself ----

cards = {}
mtus = {}


def see_cards():
    for name in sorted(os.listdir('/sys/class/net')):
        card = {}
        for key in ('ifindex', 'address', 'mtu', 'type'):
            try:
                with open(f'/sys/class/net/{name}/{key}') as file:
                    card[key] = file.read().strip()
            except OSError:
                card[key] = ''
        if card['ifindex']:
            cards[name] = card
            tell('nic', name, card['ifindex'], card['address'] or '-', card['mtu'], card['type'])
    addresses = subprocess.check_output(['ip', '-o', '-4', 'addr', 'show'], universal_newlines=True)
    for name, address, prefix in re.findall(r'^\d+:\s+([^\s@]+)\S*\s+inet ([\d.]+)(?:/(\d+))?\s', addresses, re.MULTILINE):
        tell('addr', name, address, prefix or 32)
        if name in cards:
            mtus[address] = int(cards[name]['mtu'])


def route_mtu(address):
    own = opened(socket.SOCK_DGRAM)
    try:
        own.connect((address, 9))
        return mtus.get(own.getsockname()[0], 1500)
    except OSError:
        return 1500
    finally:
        own.close()


def plain(address):
    return address.replace(':', '')


# by card: its socket, and who waits for an address
arp_sockets = {}


def arp_on(name):
    if name not in arp_sockets:
        own, asked = opened(socket.SOCK_RAW, socket.AF_PACKET), []
        own.bind((name, 0x0806))

        def read():
            for frame, _ in received(own, 2048):
                for address, owners in asked:
                    if len(frame) >= 42 and socket.inet_ntoa(frame[28:32]) == address:
                        owners.add(frame[22:28].hex())

        on_read(own, read)
        arp_sockets[name] = own, asked
    return arp_sockets[name]


def ask_arp(tag, name, address):
    """Who has the address, by a question without a sender (RFC 5227)."""

    def begin():
        card = cards.get(name)
        if not card or card['type'] != '1':
            tell('arp', tag, address, 'no-arp' if card else 'no-interface')
            return ended()
        own, asked = arp_on(name)
        owners = set()
        asked.append((address, owners))
        sender = bytes.fromhex(plain(card['address']))
        kind = struct.pack('!HHHBBH', 0x0806, 1, 0x0800, 6, 4, 1)
        frame = b'\xff' * 6 + sender + kind + sender + b'\0' * 10 + socket.inet_aton(address)

        def end():
            others = owners - {plain(each['address']) for each in cards.values()}
            tell('arp', tag, address, 'heard', *[':'.join(re.findall('..', each)) for each in sorted(others)])
            ended()

        for number in range(3):
            after(number * 0.5 + random.random() * 0.2, lambda: own.send(frame))
        after(2.2, end)

    job(begin, at_once=True)


# by card: who waits for the end of listening; None when it is over
hearing = {}


def hear_vrrp(name, seconds):
    """Begins at once, beside whatever else is asked; once per card."""
    if name in hearing or name not in cards:
        return
    hearing[name] = []
    own = opened(socket.SOCK_DGRAM, socket.AF_PACKET)
    # packets of protocol 112
    attach(own, (0x30, 0, 0, 9), (0x15, 0, 1, 112), (6, 0, 0, 0xFFFF), (6, 0, 0, 0))
    own.bind((name, 0x0800))
    # a switch that snoops sends groups only where one has joined
    member = opened(socket.SOCK_DGRAM)
    group = socket.inet_aton('224.0.0.18') + b'\0' * 4 + struct.pack('i', int(cards[name]['ifindex']))
    member.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
    heard = set()

    def read():
        for packet, _ in received(own, 2048):
            head = (packet[0] & 15) * 4
            line = socket.inet_ntoa(packet[12:16]) + ' ' + packet[head:].hex()
            if len(packet) >= head + 8 and line not in heard:
                heard.add(line)
                tell('vrrp', name, 'heard', line)

    def end():
        shut(own)
        member.close()
        tell('vrrp', name, 'listened', seconds)
        waiting, hearing[name] = hearing[name], None
        for action in waiting:
            action()

    on_read(own, read)
    after(float(seconds), end)


def await_vrrp(name, seconds):
    """Is over when listening is, whenever that began."""

    def begin():
        hear_vrrp(name, seconds)
        if name not in hearing:
            tell('vrrp', name, 'no-interface')
        if hearing.get(name) is None:
            ended()
        else:
            hearing[name].append(ended)

    job(begin, at_once=True)


# ---- whether a virtual IP would work ----

# `answered`: who waits for a peer's answer; `at_card`: peers whose packet arrived, whatever this host's firewall did with it
vrrp = SimpleNamespace(socket=None, answered={}, at_card=set())


def vrrp_message(packet):
    """Its word and the sender's index. Version and router id are 0, so no Keepalived takes it for an advert."""
    match = re.match(rb'\0{8}slipway (\w+) (ask|answer) (\d+)', packet[(packet[0] & 15) * 4 :])
    return (match.group(2).decode(), int(match.group(3))) if match and match.group(1).decode() == nonce else ('', -1)


def send_vrrp(word, address):
    try:
        vrrp.socket.sendto(b'\0' * 8 + f'slipway {nonce} {word} {index}'.encode(), (address, 0))
    except OSError:
        pass


def answer_vrrp():
    own = vrrp.socket = opened(socket.SOCK_RAW, protocol=112)
    card = opened(socket.SOCK_DGRAM, socket.AF_PACKET, socket.htons(0x0800))
    attach(card, (0x30, 0, 0, 9), (0x15, 0, 1, 112), (6, 0, 0, 0xFFFF), (6, 0, 0, 0))

    def read():
        for packet, sender in received(own, 2048):
            word, peer = vrrp_message(packet)
            if word == 'ask':
                send_vrrp('answer', sender[0])
            elif word == 'answer' and peer in vrrp.answered:
                vrrp.answered.pop(peer)('yes')

    on_read(own, read)
    on_read(card, lambda: vrrp.at_card.update(vrrp_message(packet)[1] for packet, _ in received(card, 2048)))


def ask_vrrp(peer, address):
    peer = int(peer)

    def end(answered):
        tell('vrrp-answer', peer, answered)
        ended()

    def begin():
        # These timers outlive the answer, and must not affect a later test of the peer on another network.
        vrrp.answered[peer] = end
        for number in range(8):
            after(number * 0.4, lambda: vrrp.answered.get(peer) is end and send_vrrp('ask', address))
        after(4, lambda: vrrp.answered.get(peer) is end and vrrp.answered.pop(peer)('no'))

    job(begin, at_once=True)


def hold(name, address, seconds):
    """The kernel removes the address after `seconds`. It is announced, as Keepalived would."""
    if subprocess.call(['ip', 'address', 'add', address + '/32', 'dev', name, 'valid_lft', seconds, 'preferred_lft', seconds]) == 0:
        sender, held = bytes.fromhex(plain(cards[name]['address'])), socket.inet_aton(address)
        kind = struct.pack('!HHHBBH', 0x0806, 1, 0x0800, 6, 4, 1)
        arp_on(name)[0].send(b'\xff' * 6 + sender + kind + sender + held + b'\0' * 6 + held)
        tell('held', address)


def release(name, address):
    subprocess.call(['ip', 'address', 'delete', address + '/32', 'dev', name])


def reach(address, port):
    """By an echo, or by a connection that is accepted or refused."""
    over = False

    def end(reached):
        nonlocal over
        if not over:
            over = True
            shut(own)
            tell('reached', address, reached)
            ended()

    def connected():
        on_write(own, None)
        if own.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) in (0, errno.ECONNREFUSED):
            end('yes')

    def begin():
        if own.connect_ex((address, int(port))) == errno.EINPROGRESS:
            on_write(own, connected)
        for number in range(12):
            after(number * 0.3, lambda: over or echo(address, 84, lambda _: end('yes')))
        after(4, lambda: end('no'))

    own = opened(socket.SOCK_STREAM)
    job(begin, at_once=True)


# ---- pod traffic through VXLAN ----

CLONE_NEWNET = 0x40000000
# The namespace has no name, so it and the tunnel exist only while these sockets are open.
tunnel = SimpleNamespace(sockets=[], clients={})
tunnel_port = 17946
# The smallest range that the kernel accepts. Older kernels use only the first port, and newer ones use both.
fixed_source_ports = (17946, 17947)
# Several full-size segments, even with jumbo frames.
tunnel_bytes = 20000


def batch(program, lines):
    done = subprocess.run([program, '-batch', '-'], input='\n'.join([*lines, '']).encode(), stderr=subprocess.PIPE, check=False)
    if done.returncode != 0:
        raise OSError(done.stderr.decode(errors='replace'))


def in_thread(action):
    """Changing the network namespace affects only the calling thread."""
    errors = []

    def guarded():
        try:
            action()
        except OSError as error:
            errors.append(error)

    thread = threading.Thread(target=guarded)
    thread.start()
    thread.join()
    if errors:
        raise errors[0]


def libc(name, *arguments):
    if getattr(ctypes.CDLL(None, use_errno=True), name)(*arguments) != 0:
        raise OSError(ctypes.get_errno(), name)


def mac_of(pod):
    return '02:00:' + ':'.join(f'{byte:02x}' for byte in socket.inet_aton(pod))


def expect_replies(local, port, addresses):
    """Sends an empty datagram to the peers' source ports, so that this host's firewall treats their packets as replies."""
    # A raw socket, because the tunnel has bound the port.
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_UDP) as raw:
        raw.bind((local, 0))
        for address in addresses:
            for source_port in fixed_source_ports:
                raw.sendto(struct.pack('!4H', port, source_port, 8, 0), (address, 0))


def open_tunnel(nic, local, pod, port, vni, source_port, offload, *peers):
    """Like flannel's interface, but inside a namespace; its UDP socket stays on the host. Each peer is `ADDRESS,POD`."""
    close_tunnel()
    if ('udp', local, port) in listening:
        shut(listening.pop(('udp', local, port)))
    peers = [peer.split(',') for peer in peers]
    name = 'sw' + nonce[:8]
    namespace = []

    def create():
        libc('unshare', CLONE_NEWNET)
        namespace.append(os.open('/proc/thread-self/ns/net', os.O_RDONLY))

    def configure():
        libc('setns', namespace[0], CLONE_NEWNET)
        neighbours = [f'neigh add {other} lladdr {mac_of(other)} dev {name} nud permanent' for _, other in peers]
        batch('ip', [f'addr add {pod}/32 dev {name}', f'link set {name} up', f'route add default dev {name}', *neighbours])
        batch('bridge', [f'fdb add {mac_of(other)} dev {name} dst {address}' for address, other in peers])
        server = opened(socket.SOCK_STREAM)
        tunnel.clients = {other: opened(socket.SOCK_STREAM) for _, other in peers}
        tunnel.sockets += [server, *tunnel.clients.values()]
        if offload == 'off':
            # ETHTOOL_STXCSUM through SIOCETHTOOL
            request = ctypes.create_string_buffer(struct.pack('II', 0x17, 0))
            fcntl.ioctl(server, 0x8946, struct.pack('16sP16x', name.encode(), ctypes.addressof(request)))
        server.bind((pod, tunnel_port))
        server.listen(256)
        on_read(server, lambda: accept_in_tunnel(server))

    try:
        in_thread(create)
        link = f'link add {name} address {mac_of(pod)} netns /proc/{os.getpid()}/fd/{namespace[0]}'
        source = 'srcport {} {}'.format(*fixed_source_ports) if source_port != 'any' else ''
        batch('ip', [f'{link} type vxlan id {vni} dev {nic} local {local} dstport {port} nolearning {source}'])
        in_thread(configure)
        if source_port == 'expect-replies':
            expect_replies(local, int(port), [address for address, _ in peers])
        tell('pods-ready')
    except OSError as error:
        close_tunnel()
        tell('pods-error', *str(error).split())
    finally:
        for descriptor in namespace:
            os.close(descriptor)


def reset_on_close(connection):
    """A connection that is still closing would keep the namespace, and so the UDP port, in use."""
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))


def accept_in_tunnel(server):
    try:
        client = server.accept()[0]
    except OSError:
        return
    reset_on_close(client)
    client.settimeout(1)
    tunnel.sockets.append(client)

    def send_back():
        try:
            data = client.recv(tunnel_bytes)
            client.sendall(data)
        except OSError:
            data = b''
        if not data:
            shut(client)

    on_read(client, send_back)


def ask_tunnel(peer, pod, seconds):
    """Reports `ok`, `dropped`, or `stalled` if the connection opens but full-size packets don't return."""
    own = tunnel.clients[pod]
    state, count = 'dropped', 0

    def end():
        if own.fileno() >= 0:
            shut(own)
            tell('pods', peer, 'ok' if count == tunnel_bytes else state)
            ended()

    def read():
        nonlocal count
        data, _ = next(received(own, tunnel_bytes), (b'', None))
        count += len(data)
        if not data or count == tunnel_bytes:
            end()

    def connected():
        nonlocal state
        on_write(own, None)
        try:
            own.sendall(bytes(tunnel_bytes))
        except OSError:
            return end()
        state = 'stalled'
        on_read(own, read)

    def begin():
        reset_on_close(own)
        own.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4 * tunnel_bytes)
        own.connect_ex((pod, tunnel_port))
        on_write(own, connected)
        after(float(seconds), end)

    job(begin, at_once=True)


def close_tunnel():
    while tunnel.sockets:
        shut(tunnel.sockets.pop())


# ---- pod traffic without a tunnel (host-gw) ----

# Packets with pod addresses go straight to the other host's MAC address, so the host needs no routes.
routed = SimpleNamespace(socket=None, nic='', pod='', waiting={})


def send_routed(word, pod, mac):
    text = f'slipway {nonce} {word} {index};'.encode()
    head = struct.pack('!BBHIBB', 0x45, 0, 28 + len(text), 0, 64, socket.IPPROTO_UDP)
    addresses = socket.inet_aton(routed.pod) + socket.inet_aton(pod)
    checksum = -sum(struct.unpack('!9H', head + addresses)) % 0xFFFF
    datagram = struct.pack('!4H', tunnel_port, tunnel_port, 8 + len(text), 0) + text
    try:
        routed.socket.sendto(head + struct.pack('!H', checksum) + addresses + datagram, (routed.nic, 0x0800, 0, 0, mac))
    except OSError:
        pass


def answer_routed(nic, pod):
    own = opened(socket.SOCK_DGRAM, socket.AF_PACKET)
    routed.socket, routed.nic, routed.pod = own, nic, pod
    # packets to the pod's address
    attach(own, (0x20, 0, 0, 16), (0x15, 0, 1, int.from_bytes(socket.inet_aton(pod), 'big')), (6, 0, 0, 0xFFFF), (6, 0, 0, 0))
    own.bind((nic, 0x0800))

    def read():
        for packet, sender in received(own, 2048):
            match = re.match(rf'slipway {nonce} (ask|answer) (\d+);', packet[28:].decode('latin1'))
            if match and match.group(1) == 'ask':
                send_routed('answer', socket.inet_ntoa(packet[12:16]), sender[4])
            elif match and match.group(2) in routed.waiting:
                routed.waiting[match.group(2)]('ok')

    on_read(own, read)
    tell('pods-ready')


def ask_routed(peer, pod, seconds, address):
    """Earlier probes have filled the ARP cache. A host behind a router isn't in it, and host-gw can't reach it."""

    def end(state):
        if routed.waiting.pop(peer, None):
            tell('pods', peer, state)
            ended()

    def send():
        if peer not in routed.waiting:
            return
        with open('/proc/net/arp') as cache:
            for row in map(str.split, cache):
                if row[0] == address and row[-1] == routed.nic:
                    send_routed('ask', pod, bytes.fromhex(plain(row[3])))
        after(0.4, send)

    def begin():
        routed.waiting[peer] = end
        send()
        after(float(seconds), lambda: end('dropped'))

    job(begin, at_once=True)


def see_firewall():
    """The hosts that Slipway's firewall admits, if it is loaded."""
    if not os.path.exists('/run/slipway-firewall.loaded') or os.geteuid() != 0:
        return
    admitted = []
    for path in glob.glob('/etc/slipway/firewall/*.v4'):
        with open(path) as rules:
            admitted += re.findall(r'^-A SLIPWAY-HOSTS -s ([\d.]+)', rules.read(), re.MULTILINE)
    tell('admits', *admitted)


# ---- orders ----

orders = {
    'run': run,
    'spread': set_spread,
    'skew': set_skew,
    'listen': listen,
    'tcp': ask_tcp,
    'udp': ask_udp,
    'stream': stream,
    'ping': ping,
    'mtu': path_mtu,
    'arp': ask_arp,
    'hear': hear_vrrp,
    'vrrp': await_vrrp,
    'answer-vrrp': answer_vrrp,
    'ask-vrrp': ask_vrrp,
    'forget-vrrp': lambda peer: vrrp.at_card.discard(int(peer)),
    'vrrp-at-card': lambda: tell('vrrp-at-card', *vrrp.at_card),
    'hold': hold,
    'release': release,
    'reach': reach,
    'open-tunnel': open_tunnel,
    'ask-tunnel': ask_tunnel,
    'close-tunnel': close_tunnel,
    'answer-routed': answer_routed,
    'ask-routed': ask_routed,
    'stop': sys.exit,
}
typed = ''


def read_orders():
    global typed
    data = os.read(0, 65536)
    if not data:
        sys.exit()
    typed += data.decode('latin1')
    while '\n' in typed:
        line, typed = typed.split('\n', 1)
        word, *rest = line.split() or ['']
        if word in orders:
            orders[word](*rest)
        elif word:
            tell('error', 'unknown', word)


tell('hello', nonce)
see_cards()
see_firewall()
tell('ready')
fcntl.fcntl(0, fcntl.F_SETFL, fcntl.fcntl(0, fcntl.F_GETFL) | os.O_NONBLOCK)
readers[0] = read_orders
while True:
    wait = max(0, timers[0][0] - time.monotonic()) if timers else 1
    readable, writable, _ = select.select(list(readers), list(writers), [], wait)
    for ready, actions in ((writable, writers), (readable, readers)):
        for number in ready:
            action = actions.get(number)
            if action:
                action()
    # after what has come in: an answer that waits to be read isn't late, this process is
    moment = time.monotonic()
    while timers and timers[0][0] <= moment:
        heapq.heappop(timers)[2]()
