defaults:
  tag: agency
  pool: agency

operations:
  getMembership:
    route: GET /api/v1/agency/me
    summary: Get my agency account
    permission: {zh: 查看自己的代理账号, en: View own agency account, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyMembership}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  joinAgencies:
    route: POST /api/v1/agency/me
    summary: Apply for an agency account
    permission: {zh: 申请成为代理用户, en: Apply for an agency account, roles: [customer]}
    askedAgain: same
    body: {required: false, schema: AgencyJoining}
    responses:
      201: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  setOwnContact:
    route: PUT /api/v1/agency/me/contact
    summary: Change my name, company and phone number
    description: What is left out stays as it is, and an empty text clears its field.
    permission: {zh: 修改自己的联系信息, en: Change own contact details, roles: [customer]}
    audit: with_summary
    body: AgencyContact
    responses:
      200: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listBranches:
    route: GET /api/v1/agency/branches
    summary: List branches with their names
    description: The caller's own branches and those above them, and for staff all in their scope. A parent comes before its children.
    permission: {zh: 查看分部名称, en: List branch names, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyBranches}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getAgencyCurrency:
    route: GET /api/v1/agency/currency
    summary: Get the currency of agency money
    description: Balances, prices and the fares of tasks are all in this currency, the setting `money.currency`.
    permission: {zh: 查看代理币种, en: View the agency currency, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyCurrency}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listKeys:
    route: GET /api/v1/agency/keys
    summary: List my API keys
    permission: {zh: 查看自己的 API 密钥, en: List own API keys, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyKeys}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addKey:
    route: POST /api/v1/agency/keys
    summary: Create an API key
    description: Its secrets are shown once.
    permission: {zh: 创建 API 密钥, en: Create an API key, roles: [customer]}
    audit: with_summary
    askedAgain: another
    body: AgencyKeyWish
    responses:
      201: {description: Done., schema: NewAgencyKey}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeKey:
    route: PUT /api/v1/agency/keys/{id}
    summary: Change an API key
    description: What is left out stays as it is.
    permission: {zh: 修改 API 密钥, en: Change an API key, roles: [customer]}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    body: AgencyKeyWish
    responses:
      200: {description: Done., schema: AgencyKey}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  dropKey:
    route: DELETE /api/v1/agency/keys/{id}
    summary: Delete an API key
    permission: {zh: 删除 API 密钥, en: Delete an API key, roles: [customer]}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  renewSecret:
    route: POST /api/v1/agency/keys/{id}/secret
    summary: Replace an API key's secret
    description: The secret is shown once.
    permission: {zh: 更换 API 密钥的密文, en: Replace an API key's secret, roles: [customer]}
    audit: with_summary
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    body: AgencySecretWish
    responses:
      200: {description: Done., schema: AgencySecret}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listCalls:
    route: GET /api/v1/agency/calls
    summary: List my recent API calls
    description: The newest 5,000 calls of each key, for half a year at most.
    permission: {zh: 查看自己的接口调用, en: List own API calls, roles: [customer]}
    queryName: AgencyCallQuery
    parameters:
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      - {name: key, in: query, required: false, description: A key_id., schema: {type: string}}
      - name: operation
        in: query
        required: false
        description: The end of the path, such as `book_pnr`.
        schema: {type: string}
      - {name: request_id, in: query, required: false, description: The caller's requestId., schema: {type: string}}
      - name: outcome
        in: query
        required: false
        description: Only those that were accepted, or refused.
        schema: {type: string, enum: [ok, refused]}
      - name: from
        in: query
        required: false
        description: From this time on.
        schema: {type: string, format: date-time}
      - name: until
        in: query
        required: false
        description: Before this time.
        schema: {type: string, format: date-time}
    responses:
      200: {description: Done., schema: AgencyCalls}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  checkSignature:
    route: POST /api/v1/agency/signature-checks
    summary: Debug a request signature
    description: Only for the caller's own API keys. It has no side effects.
    permission: {zh: 调试签名, en: Debug a request signature, roles: [customer]}
    askedAgain: same
    body: SignedRequest
    responses:
      200: {description: Done., schema: SignatureCheck}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listFunds:
    route: GET /api/v1/agency/funds
    summary: List my top-ups and deductions
    permission: {zh: 查看自己的充值和扣款, en: List own top-ups and deductions, roles: [customer]}
    queryName: AgencyFundsQuery
    parameters:
      - {name: kind, in: query, required: false, description: Only those that match., schema: {type: string}}
      - name: from
        in: query
        required: false
        description: Then or later.
        schema: {type: string, format: date-time}
      - {name: until, in: query, required: false, description: Before., schema: {type: string, format: date-time}}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyFunds}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listEntries:
    route: GET /api/v1/agency/entries
    summary: List my ledger entries
    permission: {zh: 查看自己的代理账目, en: List own ledger entries, roles: [customer]}
    queryName: AgencyEntryQuery
    parameters:
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      - name: from
        in: query
        required: false
        description: Then or later.
        schema: {type: string, format: date-time}
      - {name: until, in: query, required: false, description: Before., schema: {type: string, format: date-time}}
      - name: type
        in: query
        required: false
        description: Only entries of tasks of this type.
        schema:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      - name: terminal
        in: query
        required: false
        description: Only entries of tasks that ended at this terminal (a terminal_id). Holds are left out.
        schema: {type: string}
    responses:
      200: {description: Done., schema: AgencyEntries}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listTopUps:
    route: GET /api/v1/agency/top-ups
    summary: Ways to top up, and my open top-ups
    permission: {zh: 查看在线充值方式和待确认的充值, en: List top-up methods and open top-ups, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyTopUps}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  createTopUp:
    route: POST /api/v1/agency/top-ups
    summary: Top up my balance online
    description: For active members. The balance is credited when the provider confirms the payment. The same key gives the same top-up.
    permission: {zh: 在线充值, en: Top up own balance online, roles: [customer]}
    queuePriority: money
    pool: none
    audit: status_only
    parameters: [IdempotencyKey]
    body: NewAgencyTopUp
    responses:
      201: {description: "The top-up, and where to pay it.", schema: AgencyTopUp}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        ProviderFailed,
        Unavailable
      ]

  getTopUp:
    route: GET /api/v1/agency/top-ups/{id}
    summary: One of my top-ups
    description: While it is open, this also makes the server query the provider, at most every three seconds.
    permission: {zh: 查看在线充值结果, en: View an online top-up, roles: [customer]}
    parameters: [{name: id, in: path, required: true, description: A top_up_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyTopUp}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getPriceList:
    route: GET /api/v1/agency/price-list
    summary: What each operation costs me now
    permission: {zh: 查看自己的价目表, en: View own price list, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyPriceList}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listDays:
    route: GET /api/v1/agency/days
    summary: List my daily balances
    permission: {zh: 查看自己的每日余额, en: List own daily balances, roles: [customer]}
    queryName: AgencyDaysQuery
    parameters:
      - {name: from, in: query, required: true, description: The first day., schema: {type: string, format: date}}
      - {name: until, in: query, required: true, description: The last day., schema: {type: string, format: date}}
    responses:
      200: {description: Done., schema: AgencyDays}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

schemas:
  AgencyMembership:
    type: object
    required:
      [
        user,
        scope,
        status,
        types,
        share,
        offices,
        balance,
        held,
        credit,
        low_balance,
        since,
        operations,
        granted,
        managed,
        account_disabled,
        roles,
        last_sign_in_at
      ]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      user: {type: string}
      scope: {type: string}
      status: {type: string, enum: [waiting, active, disabled]}
      types:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      share: {type: integer}
      offices: {type: array, items: {type: string}}
      balance:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      held:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      credit:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      low_balance:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      since: {type: string, format: date-time}
      operations:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
        description: The task types that the user may submit now.
      granted:
        type: boolean
        description: The membership itself grants `types`. Otherwise each type also needs a role with its permission.
      managed: {type: boolean, description: An administrator created the account with `addMember`.}
      account_disabled: {type: boolean, description: The account cannot sign in.}
      roles:
        type: array
        description: Current roles. Of another user's, only those within the caller's part.
        items:
          type: object
          required: [role, scope, until]
          properties:
            role: {type: string}
            scope: {type: string}
            until: {type: [string, "null"], format: date-time}
      last_sign_in_at: {type: [string, "null"], format: date-time}
      name: {type: string, description: "Like `company` and `phone`: if set, and only for the user and staff who may change them."}
      company: {type: string}
      phone: {type: string, description: E.164.}

  AgencyContact:
    type: object
    properties: &contact
      name: {type: string, description: Up to 64 characters., x-max-bytes: 512, x-empty: allowed}
      company: {type: string, description: Up to 64 characters., x-max-bytes: 512, x-empty: allowed}
      phone: {type: string, description: "With its country code, unless it is of the operator's country (in China, a mobile number).", x-max-bytes: 160, x-empty: allowed}

  AgencyBranches:
    type: object
    required: [branches]
    properties:
      branches:
        type: array
        items:
          type: object
          required: [scope, name, managed]
          properties:
            scope: {type: string}
            name: {type: string, description: Empty if it has none.}
            managed: {type: boolean, description: It lies within the scope of the caller's roles.}

  AgencyKey:
    type: object
    required:
      [
        key_id,
        name,
        prefix,
        tier,
        style,
        may_omit_time,
        addresses,
        always_200,
        enabled,
        created_at,
        used_at,
        callback_url,
        requests_per_minute
      ]
    properties:
      key_id: {type: string}
      name: {type: string}
      prefix: {type: string, description: The first letters of the api_key.}
      api_key: {type: string, description: "Absent for a key of which an earlier release kept only a hash, until its next valid call."}
      tier: {type: string, enum: [md5, hmac, raw]}
      style: {type: string, enum: [kv_key, kv_append, top]}
      may_omit_time: {type: boolean}
      addresses: {type: array, items: {type: string}}
      always_200: {type: boolean}
      enabled: {type: boolean}
      callback_url: {type: [string, "null"], description: The default for tasks that name no callback address.}
      requests_per_minute: {type: integer, description: The key's rate limit.}
      warnings:
        type: array
        description: "Why the key cannot be used as configured: md5_not_allowed."
        items:
          type: object
          required: [name, text_zh, text_en]
          properties:
            name: {type: string}
            text_zh: {type: string}
            text_en: {type: string}
      created_at: {type: string, format: date-time}
      used_at: {type: [string, "null"], format: date-time}

  AgencyKeys:
    type: object
    required: [keys]
    properties:
      keys: {type: array, items: {$ref: AgencyKey}}

  NewAgencyKey:
    type: object
    x-extends: AgencyKey
    required: [api_key, secret, webhook_secret]
    properties:
      api_key: {type: string}
      secret: {type: string, description: The secret is shown once.}
      webhook_secret: {type: string, description: The secret is shown once.}

  AgencyKeyWish:
    type: object
    properties:
      name: {type: string, minLength: 1, maxLength: 64, x-max-bytes: 256}
      tier: {type: string, enum: [md5, hmac, raw]}
      style: {type: string, enum: [kv_key, kv_append, top]}
      may_omit_time: {type: boolean}
      addresses: {type: array, items: {type: string, description: '"192.0.2.0/24"', x-empty: allowed}, maxItems: 64, x-unindexed: true}
      always_200: {type: boolean, description: HTTP status 200 whatever the code.}
      enabled: {type: boolean}
      callback_url: {type: [string, "null"], description: "The default callback address; empty or null: none.", x-empty: allowed}

  AgencySecretWish:
    type: object
    required: [which]
    properties:
      which: {type: string, enum: [secret, webhook_secret]}
      old_ends_now:
        type: boolean
        description: The old secret is compromised and stops working at once. Otherwise it stays valid for a few more hours.

  AgencySecret:
    type: object
    properties:
      secret: {type: string}
      webhook_secret: {type: string}

  AgencyCalls:
    type: object
    required: [calls, next]
    properties:
      calls:
        type: array
        items:
          type: object
          required:
            [
              at,
              key_id,
              operation,
              request_id,
              peer,
              parameters,
              code,
              true_code,
              fault,
              task_id,
              milliseconds,
              call_id,
              user,
              key_name,
              fault_zh,
              fault_en
            ]
          properties:
            call_id: {type: string}
            at: {type: string, format: date-time}
            user: {type: string, description: Empty if the key is unknown.}
            key_id: {type: string}
            key_name: {type: [string, "null"]}
            operation: {type: string}
            request_id: {type: string}
            peer: {type: string}
            parameters: {type: string, description: With personal data removed.}
            code: {type: integer, description: As it was answered.}
            true_code: {type: integer, description: "The actual reason, which is not disclosed to the caller."}
            fault: {type: [string, "null"]}
            fault_zh: {type: [string, "null"]}
            fault_en: {type: [string, "null"]}
            field: {type: string, description: The parameter that was refused.}
            task_id: {type: [string, "null"]}
            milliseconds: {type: integer}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  SignedRequest:
    type: object
    required: [method, target]
    properties:
      method: {type: string, x-max-bytes: 256}
      target: {type: string, description: Path and query as they were sent.}
      headers:
        {
          type: array,
          items: {type: array, items: {type: string, x-empty: allowed}, minItems: 2, maxItems: 2, x-unindexed: true},
          maxItems: 64,
          x-unindexed: true
        }
      body: {type: string}
      text: {type: string, description: "What was signed, without the secret."}

  SignatureCheck:
    type: object
    required: [fault, text, differs_at, likely, fault_when_sent]
    properties:
      fault:
        oneOf:
          - {$ref: AgencySignatureFault}
          - {type: "null"}
      fault_when_sent:
        oneOf:
          - {$ref: AgencySignatureFault}
          - {type: "null"}
        description: The fault at the time of the request's own timestamp.
      text: {type: string, description: What we sign.}
      differs_at: {type: [integer, "null"], description: The first byte where the given text is another one.}
      likely:
        oneOf:
          - type: object
            required: [name, text_zh, text_en]
            properties:
              name: {type: string}
              text_zh: {type: string}
              text_en: {type: string}
          - {type: "null"}

  AgencyFunds:
    type: object
    required: [funds, next]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      funds:
        type: array
        items:
          type: object
          required: [id, at, user, kind, amount, staff, task_id, remark, passed_on]
          properties:
            id: {type: string}
            at: {type: string, format: date-time}
            user: {type: string}
            kind: {type: string}
            amount:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
            staff: {type: string}
            task_id: {type: [string, "null"]}
            passed_on:
              type: boolean
              description: A branch administrator's own side of money that they gave to or took from a user.
            remark: {type: string}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  AgencyEntries:
    type: object
    required: [entries, next]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      entries: {type: array, items: {$ref: AgencyEntry}}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  AgencyDays:
    type: object
    required: [days]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      days:
        type: array
        items:
          type: object
          required: [day, opening, credits, debits, closing]
          properties:
            day: {type: string, format: date}
            opening:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
            credits:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
            debits:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
            closing:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
      more: {type: boolean, description: "The list reached its limit of 1,000 days; ask again from the day after the last."}

  AgencyJoining:
    type: object
    properties:
      scope: {type: string, description: The agency., x-max-bytes: 160}
      <<: *contact

  AgencyCurrency:
    type: object
    required: [currency, exponent]
    properties:
      currency: {type: string, description: ISO 4217 code.}
      exponent: {type: integer, description: The decimals of its minor unit.}

  AgencyTopUp:
    type: object
    required: [top_up_id, method, amount, status, created_at, payable_until, paid_at, way]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      top_up_id: {type: string}
      method: {type: string, enum: [alipay, wechat_pay, stripe, sandbox]}
      amount:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      status:
        type: string
        enum: [open, paid, closed]
        description: "`paid`: credited. `closed`: nothing was paid in time."
      created_at: {type: string, format: date-time}
      payable_until: {type: [string, "null"], format: date-time}
      paid_at: {type: [string, "null"], format: date-time}
      way:
        x-name: PaymentWay
        type: [object, "null"]
        description: How to pay it; only in the answer that opens it.
        required: [kind, text, svg]
        properties:
          kind: {type: string, enum: [page, qr]}
          text: {type: string, description: "The page's address, or what the QR code says."}
          svg: {type: [string, "null"], description: The QR code as a picture.}

  AgencyTopUps:
    type: object
    required: [methods, minimum, maximum, open]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      methods:
        type: array
        items: {type: string, enum: [alipay, wechat_pay, stripe, sandbox]}
        description: Empty if the caller cannot top up online.
      minimum:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      maximum:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      open: {type: array, items: {$ref: AgencyTopUp}}

  NewAgencyTopUp:
    type: object
    required: [amount, method]
    properties:
      amount: {type: string, description: 'Within the bounds of `listTopUps`, in whole minor units: "100.50".', x-max-bytes: 160}
      method: {type: string, enum: [alipay, wechat_pay, stripe, sandbox], x-max-bytes: 160, x-unchecked: [enum]}
      device:
        type: string
        enum: [computer, phone]
        default: computer
        description: Where the buyer goes on; providers have a code for one and a page for the other.
    additionalProperties: false

  AgencyListedPrice:
    type: object
    required: [type, fee, charged, tiers, until]
    properties:
      type:
        type: string
        enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      fee: {type: [string, "null"], description: "For the next task. Null: there is no price, and such a task is refused."}
      charged: {type: [string, "null"], description: "`on_success`, `always` or `free`."}
      tiers:
        type: array
        items: {$ref: AgencyPriceTier}
      until: {type: [string, "null"], format: date-time}

  AgencyPriceList:
    type: object
    required: [volume, prices, offices]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      volume: {type: integer, description: Tasks that have ended this month. It selects the tier.}
      prices: {type: array, items: {$ref: AgencyListedPrice}, description: For a task that names no office.}
      offices:
        type: array
        items:
          type: object
          required: [office, prices]
          properties:
            office: {type: string}
            prices: {type: array, items: {$ref: AgencyListedPrice}}
  AgencySignatureFault:
    type: object
    required: [name, text_zh, text_en, code]
    properties:
      name: {type: string}
      code: {type: integer}
      text_zh: {type: string}
      text_en: {type: string}
