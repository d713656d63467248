export const zh = {
  empty: '本月没有支付记录',
  heading: '账单',
  incomplete: '记录过多，未显示最新的部分。',
  methods: { alipay: '支付宝', balance: '余额', counter: '窗口', sandbox: '沙箱', stripe: '银行卡', voucher: '代金券', wechat_pay: '微信支付' },
  month: '月份',
  totals: { fees: '已收手续费', paid: '已支付', returned: '已退款' },
  what: { fee: '手续费', paid: '支付', returned: '退款' },
}

export const en: typeof zh = {
  empty: 'No payments this month',
  heading: 'Payments',
  incomplete: 'There are too many entries to show. The latest are left out.',
  methods: { alipay: 'Alipay', balance: 'Balance', counter: 'Ticket office', sandbox: 'Sandbox', stripe: 'Card', voucher: 'Voucher', wechat_pay: 'WeChat Pay' },
  month: 'Month',
  totals: { fees: 'Fees charged', paid: 'Paid', returned: 'Refunded' },
  what: { fee: 'Fee', paid: 'Payment', returned: 'Refund' },
}
