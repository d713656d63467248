export const zh = {
  calendar: '打开日历',
  cheapest: '最低价',
  choose: '选择日期',
  earlier: '更早的日期',
  fares: { no_service: '无车次', not_bookable: '暂不发售', not_on_sale_yet: '未开售', sold_out: '售罄' },
  faresShort: { no_service: '无车', not_bookable: '停售', not_on_sale_yet: '未开售', sold_out: '售罄' },
  later: '更晚的日期',
  presale: '可预订至{to}',
  strip: '乘车日期',
  today: '今天',
}

export const en: typeof zh = {
  calendar: 'Open calendar',
  cheapest: 'Cheapest',
  choose: 'Choose a date',
  earlier: 'Earlier dates',
  fares: { no_service: 'No trains', not_bookable: 'Not on sale', not_on_sale_yet: 'On sale soon', sold_out: 'Sold out' },
  faresShort: { no_service: '–', not_bookable: 'Closed', not_on_sale_yet: 'Soon', sold_out: 'Full' },
  later: 'Later dates',
  presale: 'Booking is open until {to}',
  strip: 'Travel date',
  today: 'Today',
}
