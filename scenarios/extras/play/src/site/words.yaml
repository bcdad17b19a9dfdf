# The site's text outside the articles. ${name} is a placeholder.
gallery: {en: Gallery, zh: 场景库}
workbench: {en: Workbench, zh: 工作台}
articles: {en: Articles, zh: 文章}
moreArticles: {en: More articles, zh: 更多文章}
lessons: {en: Lessons in the workbench, zh: 工作台里的练习（英文）}
footer:
  en: The simulator computes every figure in your browser. Nothing is sent to a server.
  zh: 每张图都由模拟器在你的浏览器里当场算出，不向服务器发送任何数据。
noscript: {en: The figures need JavaScript., zh: 图需要 JavaScript 才能运行。}
print: {en: Print with all figures, zh: 连同所有图一起打印}
tested: {en: "Click to see this run. Tested with ${runs} setting(s): ${facts}", zh: "点击查看。已在 ${runs} 种设置下测试：${facts}"}

# Controls
starting: {en: Starting the simulator …, zh: 正在启动模拟器……}
time: {en: Time, zh: 时间}
seconds: {en: "${value} s", zh: "${value} 秒"}
comma: {en: ", ", zh: 、}
play: {en: ▶ Play, zh: ▶ 播放}
stop: {en: ■ Pause, zh: ■ 暂停}
find: {en: Find a failure, zh: 寻找故障}
guess: {en: Guess first., zh: 先猜一猜。}
skip: {en: Skip all questions, zh: 跳过所有问题}
right: {en: "✓ Correct: ${answer}.", zh: "✓ 猜对了：${answer}。"}
wrong: {en: "✗ Not quite. The answer: ${answer}.", zh: "✗ 猜错了。答案是：${answer}。"}
more: {en: Details, zh: 详情}
link: {en: Copy link, zh: 复制链接}
copied: {en: Copied, zh: 已复制}
notCopied: {en: Copy it from the address bar, zh: 请从地址栏复制}
open: {en: Open in the workbench, zh: 在工作台中打开}
asYaml: {en: Save as YAML, zh: 存为 YAML}
asTest: {en: Save as a Java test, zh: 存为 Java 测试}

# Faults, by their names in scenarios
down: {en: down, zh: 宕机}
pause: {en: frozen, zh: 暂停中}
clog: {en: slow network, zh: 网络阻塞}
story-kill: {en: "${nodes} crashes.", zh: "${nodes} 宕机了。"}
story-kill-many: {en: "${nodes} crash.", zh: "${nodes} 宕机了。"}
story-kill-ends: {en: "${nodes} restarts.", zh: "${nodes} 重启了。"}
story-pause: {en: "${nodes} freezes.", zh: "${nodes} 的进程暂停了。"}
story-pause-ends: {en: "${nodes} wakes up.", zh: "${nodes} 恢复运行。"}
story-clog: {en: "The network starts to delay ${nodes}'s messages.", zh: "网络开始阻塞 ${nodes} 的消息。"}
story-partition: {en: "A network partition isolates ${nodes}.", zh: "网络分区隔离了 ${nodes}。"}
story-partition-ends: {en: The partition heals., zh: 网络分区恢复了。}

# Locks
holds: {en: holds the lock, zh: 持有锁}
waits: {en: waiting, zh: 等待中}
lockServer: {en: Lock server, zh: 锁服务器}
lockServers: {en: Lock servers, zh: 锁服务器}
free: {en: lock is free, zh: 锁空闲}
leaseLeft: {en: "lease ${value} s", zh: "租约 ${value} 秒"}
storage: {en: "Storage: writes", zh: 存储：写入记录}
bank: {en: Bank accounts, zh: 银行账户}
highestToken: {en: highest token, zh: 见过的最大令牌}
ignoresTokens: {en: tokens are ignored, zh: 不检查令牌}
read: {en: read, zh: 读取}
write: {en: write, zh: 写入}
rejected: {en: ✗ rejected, zh: ✗ 拒绝}
story-ask: {en: A and B both want the lock., zh: A 和 B 都想获取锁。}
story-grant: {en: "${client} gets the lock.", zh: "${client} 获得了锁。"}
story-grant-token: {en: "${client} gets the lock, with token ${token}.", zh: "${client} 获得了锁，令牌是 ${token}。"}
story-regrant: {en: "The lease expires, so ${client} gets the lock.", zh: "租约过期，${client} 获得了锁。"}
story-regrant-token: {en: "The lease expires, so ${client} gets the lock, with token ${token}.", zh: "租约过期，${client} 获得了锁，令牌是 ${token}。"}
story-overlap: {en: A and B both believe that they hold the lock., zh: A 和 B 都以为自己持有锁。}
story-write: {en: "${client} sends its write.", zh: "${client} 发出写请求。"}
story-write-token: {en: "${client} sends its write, with token ${token}.", zh: "${client} 发出写请求，带着令牌 ${token}。"}
story-stale: {en: "${client}'s stale write is accepted.", zh: "${client} 的过期写入被接受了。"}
story-rejected: {en: "Token ${token} is lower than ${highest}, so ${client}'s write is rejected.", zh: "令牌 ${token} 小于 ${highest}，${client} 的写入被拒绝。"}
story-majority: {en: "${client} has leases from ${servers}, so it holds the lock.", zh: "${client} 拿到了 ${servers} 的租约，因此持有锁。"}
story-second-majority: {en: "${client} has leases from ${servers}. Now both clients hold the lock.", zh: "${client} 拿到了 ${servers} 的租约。现在双方都持有锁。"}
story-jump-shortens: {en: "${server}'s clock jumps ahead, which shortens the lease.", zh: "${server} 的时钟向前跳变，租约变短了。"}
story-jump-expires: {en: "${server}'s clock jumps past the end of the lease.", zh: "${server} 的时钟直接跳过了租约的到期时间。"}
story-jump-ignored: {en: "${server}'s wall clock jumps, but its monotonic clock does not.", zh: "${server} 的墙上时钟跳变了，单调时钟不受影响。"}

# Raft
leader: {en: leader, zh: 领导者}
candidate: {en: candidate, zh: 候选者}
follower: {en: follower, zh: 跟随者}
term: {en: "term ${term}", zh: "任期 ${term}"}
votedFor: {en: "voted ${server}", zh: "投给 ${server}"}
log: {en: log, zh: 日志}
outcome-open: {en: "x = ${value} …", zh: "x = ${value} …"}
outcome-ok: {en: "x = ${value} ✓", zh: "x = ${value} ✓"}
outcome-fail: {en: "x = ${value} ✗", zh: "x = ${value} ✗"}
outcome-info: {en: timed out, zh: 超时}
firstLeaders: {en: "Time to elect a leader in ${runs} runs", zh: "${runs} 次运行各自选出领导者的时刻"}
withoutLeader: {en: "no leader in ${runs} runs", zh: "${runs} 次没有选出领导者"}
story-timers: {en: There is no leader yet. Each server's election timer is running., zh: 还没有领导者。每台服务器的选举计时器都在倒数。}
story-candidate: {en: "${nodes} times out, starts term ${term} and asks for votes.", zh: "${nodes} 超时，进入任期 ${term} 并请求投票。"}
story-candidates: {en: "${nodes} time out and ask for votes in term ${term}.", zh: "${nodes} 相继超时，在任期 ${term} 请求投票。"}
story-votes: {en: Each follower votes for the first candidate that asks., zh: 跟随者把票投给最先来请求的候选者。}
story-split: {en: "Each candidate has voted for itself, so none can win.", zh: 候选者都把票投给了自己，谁也无法当选。}
story-elected: {en: "${server} has a majority of the votes, and leads term ${term}.", zh: "${server} 获得多数派的选票，成为任期 ${term} 的领导者。"}
story-steps-down: {en: "${server} sees a higher term and steps down.", zh: "${server} 发现了更大的任期，退为跟随者。"}
story-request: {en: "${client} asks to write x = ${value}.", zh: "${client} 请求写入 x = ${value}。"}
story-redirect: {en: "${server} is not the leader, and redirects ${client} to ${leader}.", zh: "${server} 不是领导者，让 ${client} 去找 ${leader}。"}
story-replicate: {en: "${server} stores the ${value} and sends it to its followers.", zh: "${server} 保存 ${value}，并复制给跟随者。"}
story-commit: {en: "A majority has the ${value}, so ${server} commits it and responds.", zh: "多数派已保存 ${value}，${server} 提交它并响应客户端。"}
story-no-majority: {en: "The ${value} has not reached a majority, so ${client} keeps waiting.", zh: "${value} 没有复制到多数派，${client} 只能等待。"}
story-gives-up: {en: "${client} times out, and does not know whether its write succeeded.", zh: "${client} 超时了，不知道写入是否成功。"}
story-overwritten: {en: "${server} replaces its uncommitted entry with the new leader's entries.", zh: "${server} 用新领导者的日志覆盖了自己未提交的条目。"}
story-leader-completeness: {en: The new leader is missing a committed entry., zh: 新领导者缺少已提交的日志条目。}

# Hashing
remainder: {en: "rem. ${value}", zh: "余 ${value}"}
fair: {en: mean, zh: 平均值}
hotKey: {en: hot key, zh: 热点键}

# Transactions
rowVersions: {en: "Row versions, oldest first", zh: 行版本（从旧到新）}
version-current: {en: current, zh: 当前版本}
version-ok: {en: old, zh: 旧版本}
version-open: {en: uncommitted, zh: 未提交}
version-fail: {en: rolled back, zh: 已回滚}
step-snapshot: {en: "new snapshot: ${values}", zh: "新快照：${values}"}
step-read: {en: "same snapshot: ${values}", zh: "同一快照：${values}"}
step-write: {en: "write ${values}", zh: "写入 ${values}"}
step-commit: {en: ✓ commit, zh: ✓ 提交}
step-abort: {en: ✗ abort, zh: ✗ 中止}
story-step-snapshot: {en: "${client} takes a snapshot and reads ${values}.", zh: "${client} 获取快照，读到 ${values}。"}
story-step-read: {en: "${client} reads ${values} from the same snapshot.", zh: "${client} 从同一个快照读到 ${values}。"}
story-step-write: {en: "${client} writes ${values} as a new, uncommitted version.", zh: "${client} 写入 ${values}，这是一个未提交的新版本。"}
story-step-commit: {en: "${client} commits.", zh: "${client} 提交。"}
story-step-abort: {en: "The database aborts ${client}: its snapshot is out of date.", zh: "数据库中止了 ${client}：它的快照已经过时。"}
happens: {en: ✗ happens, zh: ✗ 会发生}
prevented: {en: ✓ prevented, zh: ✓ 已防止}
waitsFor: {en: "waits for ${key}", zh: "等待 ${key}"}
story-locks: {en: "${client} locks ${key}.", zh: "${client} 锁住了 ${key}。"}
story-waits: {en: "${client} needs ${key}, and waits for ${holder}.", zh: "${client} 需要 ${key}，等待 ${holder} 释放。"}
story-cycle: {en: "Deadlock: each transaction waits for the next.", zh: 死锁：每个事务都在等下一个。}
story-victim: {en: "The database detects the cycle and aborts ${client}.", zh: "数据库检测到环，中止了 ${client}。"}
coordinator: {en: Coordinator, zh: 协调者}
lockedBy: {en: "locked by ${client}", zh: "${client} 持有行锁"}
prepared: {en: prepared, zh: 已准备}
running: {en: "waiting ${value} s", zh: "已等待 ${value} 秒"}
ended-ok: {en: ✓ committed, zh: ✓ 已提交}
ended-fail: {en: ✗ aborted, zh: ✗ 已中止}
ended-info: {en: "? unknown", zh: "? 结果未知"}
message-Execute: {en: write, zh: 写入}
message-Prepare: {en: prepare?, zh: 准备？}
message-Vote: {en: "yes", zh: 同意}
message-Commit: {en: commit, zh: 提交}
message-Abort: {en: abort, zh: 中止}
story-locks-rows: {en: A's transaction locks a row on each participant., zh: A 的事务在每个参与者上各锁住一行。}
story-prepare: {en: The coordinator asks both participants to prepare., zh: 协调者请两个参与者准备提交。}
story-prepared: {en: "Both vote yes, and must keep their locks until the decision.", zh: 两个参与者都投了赞成票，必须持锁等待决定。}
story-blocked: {en: "B needs the row on ${server}, which cannot release the lock.", zh: "B 需要 ${server} 上的那一行，但 ${server} 不能释放锁。"}
story-decides-commit: {en: The coordinator announces the commit., zh: 协调者通知参与者提交。}
story-decides-abort: {en: "The coordinator has no record of a commit, so it aborts A's transaction.", zh: 协调者没有找到提交记录，于是中止 A 的事务。}

# Gallery
responses: {en: responses, zh: 响应}
checksHold: {en: "✓ All checks pass (${count}).", zh: "✓ ${count} 项检查全部通过。"}
limitMissed: {en: "✗ No check is violated, but the run misses a threshold or a goal.", zh: "✗ 没有违反任何检查，但未达到某项指标或目标。"}
violated: {en: "✗ Violated: ${checks}", zh: "✗ 违反了：${checks}"}
