name: one-second
duration: 1s
