export const zh = {
  assumedFares: '票价为按里程推算的参考价',
  assumedFormation: '编组与座位图为推算，可能与实际不同',
  class: '席别',
  heading: '确认预订',
  hold: '提交订单',
  holdHint: '提交后为您保留座位 {minutes}，请在此时间内支付。',
  noDraft: '还没有选择车次',
  noDraftText: '请先查询并选择一个车次和席别。',
  priceChanged: '票价有更新，请核对后再次提交。',
  priceNote: '儿童、学生等优惠在提交订单时计算。',
  subtotal: '预计',
}

export const en: typeof zh = {
  assumedFares: 'Fares are estimates by distance',
  assumedFormation: 'Coaches and seats are assumed and may differ',
  class: 'Class',
  heading: 'Your booking',
  hold: 'Hold seats',
  holdHint: 'We keep your seats for {minutes}. Please pay within that time.',
  noDraft: 'No journey chosen yet',
  noDraftText: 'Search first, then choose a journey and a class.',
  priceChanged: 'The price was updated. Please check it and hold the seats again.',
  priceNote: 'Child, student and other fares are applied when the seats are held.',
  subtotal: 'Estimate',
}
