export const zh = {
  add: '使用优惠码',
  label: '优惠码',
  apply: '使用',
  remove: '不使用优惠码',
  applied: '已使用优惠码，立减 {amount}',
  waiting: '填写乘车人信息后显示优惠金额',
  discount: '优惠码 {code}',
  problems: {
    unknown_promo_code: '优惠码不存在，请检查后重新输入。',
    promo_code_not_valid_now: '此优惠码尚未生效或已失效。',
    promo_code_used_up: '此优惠码已被用完。',
    promo_code_already_used: '您已用完此优惠码的使用次数。',
    promo_code_not_applicable: '此优惠码不适用于本次行程。',
    promo_code_below_minimum: '订单金额未达到此优惠码的使用门槛。',
    promo_code_needs_account: '请登录后使用此优惠码。',
    rate_limited: '尝试次数过多，请一分钟后再试。',
  },
}

export const en: typeof zh = {
  add: 'Add a promo code',
  label: 'Promo code',
  apply: 'Apply',
  remove: 'Remove code',
  applied: 'Code applied. You save {amount}.',
  waiting: 'Your discount appears once the passenger details are complete.',
  discount: 'Promo code {code}',
  problems: {
    unknown_promo_code: 'We don’t recognise this code. Check it and try again.',
    promo_code_not_valid_now: 'This code has expired or isn’t valid yet.',
    promo_code_used_up: 'This code has been fully redeemed.',
    promo_code_already_used: 'You’ve already used this code.',
    promo_code_not_applicable: 'This code doesn’t apply to this journey.',
    promo_code_below_minimum: 'Your total is below the minimum spend for this code.',
    promo_code_needs_account: 'Sign in to use this code.',
    rate_limited: 'Too many attempts. Try again in a minute.',
  },
}
