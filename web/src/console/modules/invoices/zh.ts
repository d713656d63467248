export default {
  title: '发票',
  description: '全部发票和红字发票，最新的在前。如需开具，请打开相应的预订。',
  number: '发票号码',
  date: '开票日期',
  buyer: '发票抬头',
  booking: '预订',
  monthly: '{month} 月结',
  tax: '税额',
  total: '金额',
  empty: '还没有发票',
}
