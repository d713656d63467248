export const zh = {
  due: '待支付 {amount}，保留至 {time}',
  heading: '您有一个未支付的订单',
  lastCancellation: '再取消一次将达到今日上限，今天就无法再购票。请支付原订单，或等它过期后再提交；已填写的信息会保留。',
  limit: '一天内取消 {count} 次后，当天将无法再购票。',
  replace: '取消原订单并提交新订单',
  replaceText: '提交新订单前须取消原订单，原座位不再保留。',
  resume: '去支付原订单',
}

export const en: typeof zh = {
  due: '{amount} to pay, held until {time}',
  heading: 'You have an unpaid booking',
  lastCancellation: 'One more cancellation would stop you from booking today. Pay for that booking, or try again when it has expired. What you have entered stays here.',
  limit: 'After {count} cancellations in a day, you cannot book until the next day.',
  replace: 'Replace it with this one',
  replaceText: 'Replacing it cancels it and releases its seats.',
  resume: 'Go to that booking',
}
