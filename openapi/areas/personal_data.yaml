defaults:
  tag: account
  priority: order_read
  pool: none

operations:
  getPersonalData:
    route: GET /api/v1/me/data
    summary: Export my personal data
    access: person
    permission: {zh: 下载个人数据, en: Export own personal data, roles: [customer]}
    pool: readers
    parameters: []
    responses:
      200: {description: Names and documents are unmasked., schema: PersonalData}
    errors: [Unauthenticated, Unavailable]

  listTravellers:
    route: GET /api/v1/me/travellers
    summary: List my saved travellers
    access: person
    permission: {zh: 查看常用乘车人, en: List saved travellers, roles: [customer]}
    pool: readers
    parameters: []
    responses:
      200: {description: "Everyone the account has saved or booked for, each listed once.", schema: Travellers}
    errors: [Unauthenticated, Unavailable]

  addTraveller:
    route: POST /api/v1/me/travellers
    summary: Save a traveller
    access: person
    permission: {zh: 添加常用乘车人, en: Add a saved traveller, roles: [customer]}
    askedAgain: same
    parameters:
      - name: replace
        in: query
        required: false
        description: Replaces a saved traveller who has this document, and another name or type. Without it, that is `traveller_exists`.
        schema: {type: boolean, default: false}
    body: NewPassenger
    responses:
      201: {description: "Saved. The same person is not added twice. `on_lap` is ignored, and `extras` and `pass_id` are refused.", schema: KnownTraveller}
    errors: [BadRequest, Unauthenticated, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  removeTraveller:
    route: DELETE /api/v1/me/travellers/{id}
    summary: Remove a saved traveller; tickets keep the name
    access: person
    permission: {zh: 移除常用乘车人, en: Remove a saved traveller, roles: [customer]}
    parameters: [{name: id, in: path, required: true, description: A traveller_id., schema: {type: string}}]
    responses:
      204: {description: Removed.}
    errors: [Unauthenticated, NotFound, Unavailable]

  getPhone:
    route: GET /api/v1/me/phone
    summary: Get my phone number
    access: person
    permission: {zh: 查看手机号, en: View own phone number, roles: [customer]}
    pool: readers
    parameters: []
    responses:
      200: {description: Null where there is none., schema: Phone}
    errors: [Unauthenticated, Unavailable]

  setPhone:
    route: PUT /api/v1/me/phone
    summary: Set my phone number
    description: It does not sign in. `PUT /api/v1/me/sign-in-phone` sets and replaces one that does.
    access: person
    permission: {zh: 设置手机号, en: Set own phone number, roles: [customer]}
    parameters: []
    body: NewPhone
    responses:
      200: {description: The number in E.164 form., schema: Phone}
    errors: [BadRequest, Unauthenticated, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  erasePhone:
    route: DELETE /api/v1/me/phone
    summary: Delete my phone number
    access: person
    permission: {zh: 删除手机号, en: Delete own phone number, roles: [customer]}
    parameters: []
    responses:
      200: {description: Deleted., schema: Phone}
    errors: [Unauthenticated, Conflict, Unavailable]

  getHoldings:
    route: GET /api/v1/me/holdings
    summary: List my balance, vouchers and passes
    access: person
    permission: {zh: 查看本人余额、代金券和通票, en: "View own balance, vouchers and passes", roles: [customer]}
    pool: readers
    parameters: []
    responses:
      200: {description: What deleting the account would lose., schema: Holdings}
    errors: [Unauthenticated, Unavailable]

  eraseAccount:
    route: POST /api/v1/me/erasure
    summary: Delete my account permanently
    description: "Refused as `journeys_ahead` while something is open: an unpaid or waiting order, or a journey that is not over. Refused as
      `account_holds_value` if it has a balance or credit, unless `forfeit` is set."
    access: person
    permission: {zh: 注销账号, en: Delete own account, roles: [customer]}
    pool: readers
    queuePriority: money
    askedAgain: same
    parameters: []
    body: Farewell
    responses:
      204:
        description: The account, travellers, phone number and sessions are permanently deleted. Orders remain without names, and invoices are
          retained as the law requires.
    errors: [BadRequest, Unauthenticated, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, TooManyAttempts, Unavailable]

schemas:
  KnownTraveller:
    type: object
    required: [traveller_id, name, document_type, document_number, type]
    additionalProperties: false
    properties:
      traveller_id: {type: string, pattern: "^[0-9a-f]{16}$"}
      name: {type: string}
      document_type: {description: Null without a document., oneOf: [{$ref: DocumentType}, {type: "null"}]}
      document_number: {type: string, description: Not masked; empty without a document.}
      type: {$ref: PassengerType}

  Travellers:
    type: object
    required: [travellers]
    additionalProperties: false
    properties:
      travellers: {type: array, items: {$ref: KnownTraveller}}

  NewPhone:
    type: object
    required: [phone]
    properties:
      phone:
        type: string
        description: With the country code, unless it is of the operator's country (in China, a mobile number). Separators and full-width digits do not matter.
        minLength: 1
        maxLength: 40
        examples: [+86 138 0013 8000]
        x-unchecked: [required, type]

  Phone:
    type: object
    required: [phone]
    properties:
      phone: {type: [string, "null"], description: E.164., examples: ["+8613800138000"]}

  Farewell:
    type: object
    required: [username, password]
    properties:
      username: {type: string, description: Typed once more., minLength: 1, maxLength: 64, x-max-bytes: 64}
      password: {type: string, minLength: 1, maxLength: 1024, x-max-bytes: 1024}
      forfeit: {type: boolean, description: Delete it although it has a balance or credit.}

  Holdings:
    type: object
    required: [balance, refunds_due, vouchers, passes]
    properties:
      balance: {$ref: Money}
      refunds_due: {$ref: Money, description: Refunds that a payment provider has not paid yet.}
      vouchers:
        type: array
        description: Credit and gift cards that can be spent. Their codes also work without the account.
        items:
          type: object
          required: [kind, booking_reference, balance]
          properties:
            kind: {type: string, enum: [credit, gift_card]}
            booking_reference: {type: string}
            balance: {$ref: Money}
            code: {type: string, description: Only for the owner.}
      passes:
        type: array
        items:
          type: object
          required: [booking_reference, product, last_day]
          properties:
            booking_reference: {type: string}
            product: {$ref: ProductName}
            last_day: {type: string, format: date}

  PersonalData:
    type: object
    required: [account, travellers, orders, all_orders, invoices, watch_jobs, holdings]
    properties:
      account:
        type: object
        required: [username, email, phone, created_at]
        properties:
          username: {type: string}
          email: {type: string}
          phone: {type: [string, "null"]}
          created_at: {type: string, format: date-time}
      travellers:
        type: array
        items:
          type: object
          required: [name, document_type, document_number, type]
          properties:
            name: {type: string}
            document_type: {description: Null without a document., oneOf: [{$ref: DocumentType}, {type: "null"}]}
            document_number: {type: string}
            type: {$ref: PassengerType}
      orders: {type: array, description: Newest first., items: {$ref: Order}}
      all_orders: {type: boolean, description: "False: there are more than 10,000; `GET /api/v1/orders` has the others."}
      invoices: {type: array, description: Oldest first., items: {type: string, description: UBL 2.1.}}
      watch_jobs: {type: array, items: {$ref: WatchJob}}
      holdings: {$ref: Holdings}
