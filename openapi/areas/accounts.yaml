defaults:
  tag: account
  pool: none

operations:
  createAccount:
    route: POST /api/v1/accounts
    summary: Create an account
    description: The same key and body get the same response. After a restart, a repeated request is recognised by its username and password.
    access: public
    priority: hold
    rateLimit: sign_up
    parameters: [IdempotencyKey]
    body: NewAccount
    responses:
      201:
        description: The account.
        headers:
          Idempotency-Replayed:
            description: true when this is a replay of the first response
            schema: {type: string, enum: ["true"]}
        schema: Account
    errors: [BadRequest, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  signIn:
    route: POST /api/v1/sessions
    summary: Sign in
    description: "Without `renewable`: one token for half a day, for programs. With it: a token for a quarter of an hour and a refresh token."
    access: public
    priority: hold
    rateLimit: sign_in
    askedAgain: another
    body: NewSession
    responses:
      201: {description: A token., schema: Session}
    errors: [BadRequest, WrongCredentials, ChallengeRequired, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  sendSmsCode:
    route: POST /api/v1/sms-codes
    summary: Text a code to a phone
    description: Where `sends_sms` is on. The code proves the number once, within ten minutes and five tries. Using one ends the others. An account
      with a `sign_in_phone` may give such a code wherever its password is asked for. Codes are limited by number and network (`too_many_codes`),
      by country (`phone_not_reachable`) and by day (`sms_unavailable`).
    access: public
    priority: hold
    rateLimit: sign_in
    askedAgain: another
    body: SmsCodeRequest
    responses:
      202: {description: The message is queued. The response is the same whether or not the number has an account., schema: SentSmsCode}
    errors: [BadRequest, ChallengeRequired, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  signInByPhone:
    route: POST /api/v1/phone-sign-ins
    summary: Sign in with a texted code
    description: A number's first sign-in creates its account; see `new_account`. Staff cannot sign in this way.
    access: public
    priority: hold
    rateLimit: sign_in
    askedAgain: another
    body: PhoneSignIn
    responses:
      201: {description: A renewable session., schema: ProviderSession}
    errors: [BadRequest, WrongCredentials, ChallengeRequired, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  changeSignInPhone:
    route: PUT /api/v1/me/sign-in-phone
    summary: Link or change the number that I sign in with
    access: person
    permission: {zh: 更换登录手机号, en: Change own sign-in number, roles: [customer]}
    body: SignInPhoneChange
    responses:
      204: {description: Changed. All other sessions have ended.}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  refreshSession:
    route: POST /api/v1/sessions/refresh
    summary: Refresh a session
    description: A refresh token can be used once; repeating it within 30 seconds gets the same response. Later reuse is treated as theft and
      ends the session (`session_reused`).
    access: public
    priority: money # a buyer who is paying must not be signed out by overload
    askedAgain: same
    body: Refresh
    responses:
      201: {description: A token and the next refresh token., schema: Session}
    errors: [BadRequest, Unauthenticated, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  confirmEmail:
    route: POST /api/v1/email-confirmations
    summary: Verify an email address with a link token or code
    access: public
    priority: hold
    askedAgain: same
    body: LetterProof
    responses:
      204: {description: The address is confirmed.}
    errors: [BadRequest, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  askRecovery:
    route: POST /api/v1/password-recoveries
    summary: Request a password reset
    description: Without a mail server it is refused with `email_unavailable`.
    access: public
    priority: hold
    askedAgain: another
    body: Recovery
    responses:
      202: {description: "If the account exists, an email is queued. The response is the same if it does not.", schema: Receipt}
    errors: [BadRequest, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  resetPassword:
    route: POST /api/v1/password-resets
    summary: Reset a password with a link token or code
    access: public
    priority: hold
    askedAgain: same
    body: PasswordReset
    responses:
      204: {description: Changed. All sessions have ended.}
    errors: [BadRequest, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  beginDeviceSignIn:
    route: POST /api/v1/device-sign-ins
    summary: Start a sign-in that another device approves
    access: public
    priority: hold
    askedAgain: another
    responses:
      201: {description: Show the code and the number., schema: DeviceSignIn}
    errors: [TooManyAttempts, Unavailable]

  watchDeviceSignIn:
    route: GET /api/v1/device-sign-ins/{id}/events
    summary: Wait for a sign-in request to be answered
    description: "Server-sent events: one, `answered`. Then ask for the session."
    access: public
    priority: hold
    parameters:
      - name: id
        in: path
        required: true
        description: The `sign_in_id` of the requesting device.
        schema: {type: string, maxLength: 64}
    responses:
      200: {description: The stream., content: {text/event-stream: {schema: {type: string}}}}
    errors: [NotFound, Unavailable]

  claimDeviceSignIn:
    route: POST /api/v1/device-sign-ins/{id}/session
    summary: Get the session of an approved sign-in
    access: public
    priority: hold
    askedAgain: same
    parameters:
      - name: id
        in: path
        required: true
        description: The `sign_in_id` of the requesting device.
        schema: {type: string, maxLength: 64}
    body: DeviceSecret
    responses:
      201: {description: Signed in. The session is returned only once., schema: Session}
      202: {description: Not answered yet., schema: NotAnswered}
    errors: [BadRequest, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  askForChallenge:
    route: POST /api/v1/challenges
    summary: Get a bot challenge
    description: "After `challenge_required`: solve it and send the same request again with the header `Challenge-Answer: TOKEN ANSWER`. `work`
      is a proof of work that the page computes: find whole numbers n0, n1 ... so that the SHA-256 of `<salt>.<i>.<n_i>` begins with `bits`
      zero bits, for each i below `tasks`; the answer is the numbers, joined by dots. `picture` shows letters to type. A challenge can be
      answered once, by the client that requested it."
    access: public
    priority: hold
    rateLimit: challenge
    askedAgain: another
    body: NewChallenge
    responses:
      201: {description: The challenge., schema: Challenge}
    errors: [BadRequest, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  nameDevice:
    route: POST /api/v1/devices
    summary: Get a device ID
    description: Send it as `Device-Id`, so that people behind one IP address do not share its rate limits. It reveals nothing about the device.
    access: public
    priority: hold
    rateLimit: challenge
    askedAgain: another
    responses:
      201:
        description: The device ID. Store it.
        schema:
          type: object
          required: [device_id]
          properties:
            device_id: {type: string, pattern: "^[0-9a-f]{32}$"}
    errors: [NotFound, TooManyAttempts, Unavailable]

  issueClientToken:
    route: POST /api/v1/tokens
    summary: Get an access token for an API client
    description: Client credentials, RFC 6749 section 4.4. The client names itself with HTTP Basic or in the form. The token lasts a quarter of
      an hour; there is none to refresh it.
    access: public
    priority: hold
    askedAgain: another
    body:
      required: true
      content:
        application/x-www-form-urlencoded:
          schema:
            type: object
            required: [grant_type]
            properties:
              grant_type: {type: string, enum: [client_credentials]}
              client_id: {type: string}
              client_secret: {type: string}
    responses:
      200: {description: "For `Authorization: Bearer`.", schema: ClientToken}
    errors: [BadRequest, WrongCredentials, BodyTooLarge, UnsupportedMediaType, Unprocessable]

  beginProviderSignIn:
    route: POST /api/v1/provider-sign-ins
    summary: Start a sign-in with an OpenID provider
    description: Send the browser to `url`. It comes back with `state` and `code` in the address; finish within ten minutes.
    access: public
    priority: hold
    askedAgain: another
    responses:
      201: {description: Begun., schema: ProviderSignIn}
    errors: [NotFound, ProviderFailed]

  finishProviderSignIn:
    route: POST /api/v1/provider-sign-ins/finish
    summary: Complete a sign-in with an OpenID provider
    access: public
    priority: hold
    askedAgain: same
    body: ProviderReturn
    responses:
      201: {description: Signed in., schema: ProviderSession}
    errors: [BadRequest, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, ProviderFailed, Unavailable]

  signOut:
    route: DELETE /api/v1/sessions
    summary: Sign out
    access: person
    permission: {zh: 退出登录, en: Sign out, roles: [customer]}
    priority: money
    responses:
      204: {description: Done.}
    errors: [Unauthenticated]

  listSessions:
    route: GET /api/v1/sessions
    summary: List my sessions
    access: person
    permission: {zh: 查看登录设备, en: List own sessions, roles: [customer]}
    priority: hold
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: The newest first., schema: Sessions}
    errors: [Unauthenticated, Unavailable]

  endSession:
    route: DELETE /api/v1/sessions/{id}
    summary: End one of my sessions
    access: person
    permission: {zh: 退出某个设备, en: Sign out one device, roles: [customer]}
    priority: money
    parameters:
      - name: id
        in: path
        required: true
        description: From the list of sessions.
        schema: {type: string, pattern: "^[0-9a-f]{16}$"}
    responses:
      204: {description: The session's tokens are revoked.}
    errors: [Unauthenticated, NotFound, Unavailable]

  endOtherSessions:
    route: DELETE /api/v1/sessions/others
    summary: End all my other sessions
    access: person
    permission: {zh: 退出其他所有设备, en: Sign out all other devices, roles: [customer]}
    priority: money
    responses:
      204: {description: Their tokens are revoked.}
    errors: [Unauthenticated, Unavailable]

  getMe:
    route: GET /api/v1/me
    summary: Get my account
    access: person
    permission: {zh: 查看自己的账号, en: View own account, roles: [customer]}
    priority: hold
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: Its profile., schema: Me}
    errors: [Unauthenticated, Unavailable]

  changeMe:
    route: PATCH /api/v1/me
    summary: Change my email language
    access: person
    permission: {zh: 设置邮件语言, en: Set the email language, roles: [customer]}
    priority: hold
    queuePriority: order_read
    body: MeChange
    responses:
      200: {description: The profile as it is now., schema: Me}
    errors: [BadRequest, Unauthenticated, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changePassword:
    route: POST /api/v1/me/password
    summary: Change my password
    access: person
    permission: {zh: 修改密码, en: Change own password, roles: [customer]}
    priority: hold
    askedAgain: same
    body: PasswordChange
    responses:
      204: {description: "Changed. All other sessions have ended, and a notification email is sent."}
    errors: [BadRequest, Unauthenticated, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  askConfirmation:
    route: POST /api/v1/me/email
    summary: Send a verification email to my current or a new address
    description: Without a body, verifies the current address. A new address needs the password, and takes effect once it is verified.
      Without a mail server it is refused as `email_unavailable`.
    access: person
    permission: {zh: 验证或更换邮箱, en: Confirm or change own email address, roles: [customer]}
    priority: hold
    askedAgain: another
    body: {required: false, schema: EmailWish}
    responses:
      202: {description: The email is queued., schema: Receipt}
    errors: [BadRequest, Unauthenticated, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  drawFactorSecret:
    route: GET /api/v1/me/second-factor/secret
    summary: Generate a secret for a new authenticator
    access: person
    permission: {zh: 准备两步验证, en: Set up two-step verification, roles: [customer]}
    priority: hold
    pool: readers
    queuePriority: order_read
    responses:
      200: {description: "The secret is not stored: send it back to enrol it.", schema: FactorSecret}
    errors: [Unauthenticated, Unavailable]

  enrolFactor:
    route: POST /api/v1/me/second-factor
    summary: Turn on two-step verification
    description: "RFC 6238: SHA-1, six digits, 30 seconds."
    access: person
    permission: {zh: 开启两步验证, en: Turn on two-step verification, roles: [customer]}
    priority: hold
    askedAgain: another
    body: FactorEnrolment
    responses:
      200: {description: "Recovery codes, shown only once. All other sessions have ended.", schema: RecoveryCodes}
    errors: [BadRequest, Unauthenticated, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  removeFactor:
    route: POST /api/v1/me/second-factor/remove
    summary: Turn off two-step verification
    access: person
    permission: {zh: 关闭两步验证, en: Turn off two-step verification, roles: [customer]}
    priority: hold
    askedAgain: same
    body: FactorRemoval
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

  getDeviceSignIn:
    route: GET /api/v1/device-sign-ins/{id}
    summary: Get a device's sign-in request
    access: person
    permission: {zh: 查看请求登录的设备, en: View a device's sign-in request, roles: [customer]}
    priority: hold
    parameters:
      - name: id
        in: path
        required: true
        description: The `sign_in_id` of the requesting device.
        schema: {type: string, maxLength: 64}
      - name: code
        in: query
        required: false
        description: From the QR code of a program that can show nothing else.
        schema: {type: string}
    responses:
      200: {description: What is to be confirmed., schema: AskingDevice}
    errors: [Unauthenticated, NotFound, Unavailable]

  answerDeviceSignIn:
    route: POST /api/v1/device-sign-ins/{id}/answer
    summary: Approve or reject a device's sign-in
    access: person
    permission: {zh: 允许或拒绝设备登录, en: Approve or reject a device's sign-in, roles: [customer]}
    priority: hold
    askedAgain: same
    parameters:
      - name: id
        in: path
        required: true
        description: The `sign_in_id` of the requesting device.
        schema: {type: string, maxLength: 64}
    body: DeviceAnswer
    responses:
      204: {description: Answered. A wrong number is a refusal.}
    errors: [BadRequest, Unauthenticated, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getPermissions:
    route: GET /api/v1/permissions
    summary: Get my permissions
    permission: {zh: 查看自己的权限, en: View own permissions, roles: [customer]}
    priority: hold
    responses:
      200: {description: The permissions; none for an account that is not staff., schema: Permissions}
    errors: [Unauthenticated]

schemas:
  NewAccount:
    type: object
    required: [username, password, email]
    properties:
      username:
        type: string
        description: Letters, digits and . _ -; compared without case.
        minLength: 3
        maxLength: 64
        pattern: ^[A-Za-z0-9._-]+$
        x-unchecked: [required, type]
      password: {type: string, description: 8 to 128 characters., minLength: 8, maxLength: 128, x-unchecked: [required, type]}
      email:
        type: string
        description: Email address. Full-width forms are converted, and an international domain is stored as Punycode. An impossible address is
          refused with the reason.
        maxLength: 254
        x-unchecked: [required, type]
      language: {type: string, enum: [zh, en, de, fr, es], description: The language of emails to the account; the operator's default if absent.}
    additionalProperties: false

  Account:
    type: object
    required: [account_id, username]
    properties:
      account_id: {type: string, description: Opaque., pattern: "^[0-9a-f]{16}$"}
      username: {type: string, description: As asked.}

  SmsCodeRequest:
    type: object
    required: [phone]
    additionalProperties: false
    properties:
      phone: {type: string, maxLength: 32, x-max-bytes: 128, description: "Without a country code, a number of the operator's country."}
      language: {type: string, enum: [zh, en, de, fr, es], description: Of the message; the operator's default if absent.}

  SentSmsCode:
    type: object
    required: [phone, expires_at, resend_seconds]
    properties:
      phone: {type: string, description: E.164.}
      expires_at: {type: string, format: date-time}
      resend_seconds: {type: integer, description: The least time until this number gets another code.}

  PhoneSignIn:
    type: object
    required: [phone, sms_code]
    additionalProperties: false
    properties:
      phone: {type: string, maxLength: 32, x-max-bytes: 128}
      sms_code: {type: string, maxLength: 16, x-max-bytes: 16}
      code: {type: string, description: "Of the second factor, when the answer was `second_factor_required`.", maxLength: 16, x-max-bytes: 16}
      language: {type: string, enum: [zh, en, de, fr, es], description: Of a new account's messages.}
      new_account:
        type: boolean
        description: Whether a number without an account gets one. If absent it does, unless a customer has typed the number into a profile.
          Otherwise the response is `phone_not_linked`, and the code stays valid.

  SignInPhoneChange:
    type: object
    required: [phone, sms_code, password]
    additionalProperties: false
    properties:
      phone: {type: string, maxLength: 32, x-max-bytes: 128, description: The new number.}
      sms_code: {type: string, maxLength: 16, x-max-bytes: 16, description: Sent to the new number.}
      password: {type: string, maxLength: 128, x-max-bytes: 1024, description: Or a code sent to the present number.}

  NewSession:
    type: object
    required: [username, password]
    properties:
      username: {type: string, description: "The username, or a verified email address.", maxLength: 254, x-max-bytes: 1024}
      password: {type: string, description: Password., maxLength: 128, x-max-bytes: 1024}
      code: {type: string, description: "Of the second factor, when the answer was `second_factor_required`.", maxLength: 16, x-max-bytes: 16}
      renewable: {type: boolean, default: false, description: Tokens that are refreshed instead of one for half a day.}
    additionalProperties: false

  Session:
    type: object
    required: [token, expires_at]
    properties:
      token: {type: string, description: "Send as `Authorization: Bearer <token>`."}
      expires_at: {type: string, description: When the token stops working., format: date-time}
      refresh_token:
        type: string
        description: "Of a renewable session: for `POST /api/v1/sessions/refresh` when the token has expired. Keep it where only you read it."
      username: {type: string, description: Only after a sign-in with an email address.}

  Refresh:
    type: object
    required: [refresh_token]
    properties:
      refresh_token: {type: string, maxLength: 256, x-max-bytes: 256}

  Sessions:
    type: object
    required: [sessions]
    properties:
      sessions: {type: array, items: {$ref: OpenSession}}

  OpenSession:
    type: object
    required: [session_id, device, address, opened_at, used_at, ends_at, current]
    properties:
      session_id: {type: string}
      device: {type: string, description: What the device says of itself (`User-Agent`); may be empty.}
      address: {type: string, description: From where it was opened or refreshed last; may be empty.}
      opened_at: {type: string, format: date-time, description: When the session began.}
      used_at: {type: string, format: date-time, description: "When it was used last, to the minute."}
      ends_at: {type: string, format: date-time, description: When it ends unless it is refreshed.}
      current: {type: boolean, description: This request belongs to it.}

  Me:
    type: object
    required: [account_id, username, email, email_confirmed, reached_by, watch_reached_by, language, second_factor, created_at]
    properties:
      account_id: {type: string, description: 16 hex digits.}
      username: {type: string, description: Username.}
      email: {type: string, description: The account's email address.}
      email_confirmed: {type: boolean, description: The address has been verified.}
      reached_by: {type: string, enum: [email, text, shop], description: "How news of my bookings reaches me now, beside push channels. With `shop`, no email or text arrives."}
      watch_reached_by: {type: string, enum: [email, text, shop], description: The same for news of a watch job that has booked nothing.}
      language: {type: string, enum: [zh, en, de, fr, es], description: The language of emails to the account.}
      second_factor: {type: boolean, description: Signing in asks for a code.}
      common_password: {type: boolean, description: "The password is easy to guess. It keeps working, but staff should change it."}
      created_at: {type: string, format: date-time, description: When it was opened.}
      sign_in_phone: {type: string, description: "The number that signs in by code, in E.164 form."}

  MeChange:
    type: object
    required: [language]
    properties:
      language: {type: string, enum: [zh, en, de, fr, es], description: The language of emails to the account.}
    additionalProperties: false

  PasswordChange:
    type: object
    required: [old_password, password]
    properties:
      old_password: {type: string, description: The present one., maxLength: 128, x-max-bytes: 1024}
      password: {type: string, description: At least 8 characters., maxLength: 128, x-unchecked: [required, type]}
    additionalProperties: false

  EmailWish:
    type: object
    required: []
    properties:
      email: {type: string, description: Another address., maxLength: 254, x-unchecked: [type]}
      password: {type: string, description: Needed with another address., maxLength: 128, x-unchecked: [type]}
    additionalProperties: false

  Receipt:
    type: object
    required: [receipt, expires_at]
    properties:
      receipt: {type: string, description: Send it together with the code from the email; the email's link does not need it.}
      expires_at: {type: string, format: date-time, description: When the link and code expire.}

  LetterProof:
    type: object
    required: []
    properties:
      token: {type: string, description: The part of the email's link after `#`., maxLength: 64, x-max-bytes: 64}
      receipt: {type: string, description: "Without a token: what the asking device was given,", maxLength: 64, x-unchecked: [type]}
      code: {type: string, description: and the code from the email., maxLength: 16, x-unchecked: [type]}
    additionalProperties: false

  Recovery:
    type: object
    required: [account]
    properties:
      account: {type: string, description: Username or email address., maxLength: 254, x-max-bytes: 1024}
    additionalProperties: false

  PasswordReset:
    type: object
    required: [password]
    properties:
      token: {type: string, description: The part of the email's link after `#`., maxLength: 64, x-max-bytes: 64}
      receipt: {type: string, description: "Without a token: what the asking device was given,", maxLength: 64, x-unchecked: [type]}
      code: {type: string, description: and the code from the email., maxLength: 16, x-unchecked: [type]}
      password: {type: string, description: At least 8 characters., maxLength: 128, x-unchecked: [required, type]}
    additionalProperties: false

  FactorSecret:
    type: object
    required: [secret, uri, qr_svg]
    properties:
      secret: {type: string, description: "Base32, to be typed."}
      uri: {type: string, description: "otpauth://, to be scanned."}
      qr_svg: {type: string, description: The same as a picture.}

  FactorEnrolment:
    type: object
    required: [password, secret, code]
    properties:
      password: {type: string, description: Password., maxLength: 128, x-max-bytes: 1024}
      secret: {type: string, description: As it was drawn., maxLength: 64, x-max-bytes: 64}
      code: {type: string, description: What the authenticator shows now., maxLength: 16, x-max-bytes: 16}
      present_code: {type: string, description: Of the authenticator that this one replaces., maxLength: 16, x-max-bytes: 16}
    additionalProperties: false

  FactorRemoval:
    type: object
    required: [password, code]
    properties:
      password: {type: string, description: Password., maxLength: 128, x-max-bytes: 1024}
      code: {type: string, description: "Of the authenticator, or a recovery code.", maxLength: 16, x-max-bytes: 16}
    additionalProperties: false

  RecoveryCodes:
    type: object
    required: [recovery_codes]
    properties:
      recovery_codes: {type: array, items: {type: string}, description: Each is good for one sign-in.}

  DeviceSignIn:
    type: object
    required: [sign_in_id, secret, number, expires_at, link, qr_svg]
    properties:
      sign_in_id: {type: string, description: Names the request; everybody may know it.}
      secret: {type: string, description: Only the device that shows it gets the session.}
      number: {type: integer, minimum: 10, maximum: 99, description: To be typed on the other device.}
      expires_at: {type: string, format: date-time, description: Until when it can be answered.}
      link: {type: string, description: What the other device opens.}
      qr_svg: {type: string, description: The same as a picture.}

  AskingDevice:
    type: object
    required: [device, address, same_address, asked_at, expires_at]
    properties:
      device: {type: string, description: What it says of itself (`User-Agent`).}
      address: {type: string, description: From where it asks.}
      same_address: {type: boolean, description: It asks from where this request comes from.}
      number: {type: integer, description: "Only with a `code`: what the device would show if it could."}
      asked_at: {type: string, format: date-time, description: When it asked.}
      expires_at: {type: string, format: date-time, description: Until when it can be answered.}

  DeviceAnswer:
    type: object
    required: [accept]
    properties:
      accept: {type: boolean, description: Sign it in?}
      number: {type: integer, minimum: 10, maximum: 99, description: "With yes: what the other device shows.", x-unchecked: [type]}
    additionalProperties: false

  DeviceSecret:
    type: object
    required: [secret]
    properties:
      secret: {type: string, description: Of the device that asked., maxLength: 64, x-max-bytes: 64}
    additionalProperties: false

  NotAnswered:
    type: object
    required: [answered, seen]
    properties:
      answered: {type: boolean, description: "false"}
      seen: {type: boolean, description: A signed-in user has opened the request.}

  NewChallenge:
    type: object
    required: [kind]
    properties:
      kind: {type: string, description: work or picture, maxLength: 16, x-max-bytes: 16}
    additionalProperties: false

  Challenge:
    type: object
    required: [token, kind, expires_at, puzzle]
    properties:
      token: {type: string}
      kind: {type: string}
      expires_at: {type: string, format: date-time}
      puzzle: {type: object, description: "Of `work`: salt, tasks, bits. Of `picture`: image, a data URL."}

  HeldGrant:
    type: object
    required: [grant_id, role, scope, until]
    properties:
      grant_id: {type: integer}
      role: {type: string}
      scope:
        type: string
        description: "`/` is the whole operator, `/acme` an agency that sells for it, `/acme/beijing` an office of that agency."
      until: {type: [string, "null"], format: date-time, description: When the grant expires; null if it is permanent.}

  Permissions:
    type: object
    required: [permissions, grants]
    properties:
      permissions: {type: array, description: "Operations, by their `operationId`.", items: {type: string}}
      effective:
        type: array
        description: "`permissions` without those that need the whole operator and are held only within a part."
        items: {type: string}
      grants: {type: array, items: {$ref: HeldGrant}}
      second_factor_missing: {type: boolean, description: "A role requires one, so staff operations are refused until it is enrolled."}

  ClientToken:
    type: object
    required: [access_token, token_type, expires_in]
    properties:
      access_token: {type: string}
      token_type: {type: string, enum: [Bearer]}
      expires_in: {type: integer, description: Seconds.}

  ProviderSignIn:
    type: object
    required: [url, secret]
    properties:
      url: {type: string, description: Of the provider., format: uri}
      secret:
        type: string
        description: Store it in the browser; it ties the callback to the browser that started the sign-in.

  ProviderReturn:
    type: object
    required: [state, secret]
    additionalProperties: false
    properties:
      state: {type: string, description: From the address., minLength: 1, maxLength: 64, x-max-bytes: 64}
      error:
        type: string
        description: From the address, instead of `code`, if the provider refused.
        minLength: 1
        maxLength: 256
        x-max-bytes: 256
      code: {type: string, description: From the address., minLength: 1, maxLength: 12288, x-unchecked: [type]}
      secret: {type: string, minLength: 1, maxLength: 64, x-max-bytes: 64, x-unchecked: [required]}

  ProviderSession:
    type: object
    required: [token, expires_at, username]
    properties:
      token: {type: string}
      expires_at: {type: string, format: date-time}
      refresh_token:
        type: string
        description: "Of a renewable session: for `POST /api/v1/sessions/refresh` when the token has expired. Keep it where only you read it."
      username: {type: string, description: Of the account here.}
