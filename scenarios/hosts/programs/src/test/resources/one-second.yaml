name: one-second
duration: 1s
workload: {name: register}
