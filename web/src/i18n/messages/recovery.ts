export const zh = {
  account: '用户名或邮箱',
  code: '邮件中的验证码',
  done: '密码已重置，所有设备已退出登录。',
  heading: '忘记密码',
  how: '我们将向该账户的邮箱发送邮件。',
  link: '忘记密码？',
  send: '发送邮件',
  sent: '如果该账户存在，邮件已发出。请点击邮件中的链接，或在此输入验证码。',
  set: '设置新密码',
}

export const en: typeof zh = {
  account: 'User name or e-mail address',
  code: 'Code in the letter',
  done: 'Your password is changed. All devices are signed out.',
  heading: 'Forgot your password?',
  how: 'We will send a letter to the address of the account.',
  link: 'Forgot your password?',
  send: 'Send letter',
  sent: 'If there is such an account, a letter is on its way. Follow its link, or enter its code here.',
  set: 'Set password',
}
