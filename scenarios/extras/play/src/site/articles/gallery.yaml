title: {en: Gallery, zh: 场景库}
summary:
  en: The scenarios that come with Orrery, each run in your browser.
  zh: Orrery 自带的场景，每一个都在你的浏览器里运行。
sections:
  - name: about
    before:
      en: |
        These scenarios come with Orrery. Each runs when you scroll to it, and the large scenarios take a few seconds. A row shows one server:
        blue as leader, orange as candidate, red while it is down, and outlined during any other fault. A gap in the last row is an outage for clients.
      zh: |
        这些是 Orrery 自带的场景，说明文字为英文。滚动到哪个就运行哪个，大的场景需要几秒钟。每一行是一台服务器：
        蓝色表示领导者，橙色表示候选者，红色表示宕机，虚线框表示其他故障。最后一行的缺口表示客户端得不到响应。
