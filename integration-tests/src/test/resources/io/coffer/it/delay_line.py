"""Returns each packet that is routed into a TUN device after a delay. Unlike netem, this works with every kernel.

Arguments: the name of the device, and the delay in seconds. It ends when its standard input closes.
"""

import collections
import fcntl
import os
import select
import struct
import sys
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000

name, delay = sys.argv[1], float(sys.argv[2])
device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI))
print("ready", flush=True)

line = collections.deque()
while True:
    wait = max(0, line[0][0] - time.monotonic()) if line else None
    readable, _, _ = select.select([device, sys.stdin], [], [], wait)
    if sys.stdin in readable:
        break
    if readable:
        line.append((time.monotonic() + delay, os.read(device, 1 << 16)))
    while line and line[0][0] <= time.monotonic():
        os.write(device, line.popleft()[1])
