export const zh = {
  cards: { both: '通票和礼品卡', giftCards: '礼品卡', passes: '通票', vouchers: '代金券余额' },
  api: '开放接口',
  footerNavigation: '帮助与条款',
  name: '车票',
  navigation: '主导航',
  orders: '我的行程',
  sample: '示例数据：并非真实车次，请勿据此出行',
  sampleAndSandbox: '演示站点：车次为示例，支付不扣款',
  sandbox: '测试模式：沙箱支付不扣款，所出为测试票',
  search: '查询车次',
  skip: '跳到正文',
}

export const en: typeof zh = {
  cards: { both: 'Passes and gift cards', giftCards: 'Gift cards', passes: 'Passes', vouchers: 'Voucher balance' },
  api: 'Developer API',
  footerNavigation: 'Help and legal',
  name: 'chepiao',
  navigation: 'Main',
  orders: 'My trips',
  sample: 'Sample timetable: these trains are not real',
  sampleAndSandbox: 'Demo: sample trains and test payments',
  sandbox: 'Test mode: sandbox payments issue test tickets',
  search: 'Find trains',
  skip: 'Skip to content',
}
