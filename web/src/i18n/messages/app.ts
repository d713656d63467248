export const zh = {
  api: '开放接口',
  name: '车票',
  orders: '我的订单',
  sandbox: '测试模式：沙箱支付不产生真实扣款，所出车票均为测试票。',
  sample: '当前为示例数据，不对应任何真实列车，请勿据此出行。',
  search: '购票',
  skip: '跳到正文',
}

export const en: typeof zh = {
  api: 'Open API',
  name: 'chepiao',
  orders: 'My orders',
  sandbox: 'Test mode: sandbox payments move no money and issue test tickets.',
  sample: 'This is sample data. It matches no real train: do not travel by it.',
  search: 'Tickets',
  skip: 'Skip to content',
}
