export default {
  title: '@:invoice.heading',
  description: '已开具的全部单据，最新的在前。如需开具，请打开相应的预订。',
  number: '编号',
  date: '开票日期',
  buyer: '抬头',
  booking: '预订',
  monthly: '{month} 月结',
  bill: '账单',
  tax: '税额',
  total: '金额',
  empty: '还没有开具过单据',
}
