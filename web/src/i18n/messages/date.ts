export const zh = {
  choose: '选择日期',
  presale: '预售期：{from} 至 {to}',
  today: '今天',
}

export const en: typeof zh = {
  choose: 'Choose a date',
  presale: 'On sale from {from} to {to}',
  today: 'Today',
}
