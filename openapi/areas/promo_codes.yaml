defaults:
  tag: staff
  priority: money
  pool: console

operations:
  listPromoCodes:
    route: GET /api/v1/admin/promo-codes
    summary: List promo codes with their uses
    description: Newest first.
    permission: {zh: 查看优惠码, en: View promo codes, roles: [support, finance, auditor]}
    audit: status_only
    parameters:
      - {name: q, in: query, required: false, description: Only codes that contain this text., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The size of the page.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: offset
        in: query
        required: false
        description: How many codes to skip.
        schema: {type: integer, minimum: 0, maximum: 1000000, default: 0}
    responses:
      200: {description: One page of them., schema: PromoCodePage}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  createPromoCode:
    route: POST /api/v1/admin/promo-codes
    summary: Create a promo code
    description: Repeating the request changes nothing. Refused as `promo_code_exists` if the code has other terms or is switched off.
    permission: {zh: 创建优惠码, en: Create a promo code, roles: [finance]}
    audit: with_response
    askedAgain: same
    body: NewPromoCode
    responses:
      201: {description: The code., schema: PromoCode}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  editPromoCode:
    route: PUT /api/v1/admin/promo-codes/{id}
    summary: Replace the terms of a promo code
    description: Its uses so far still count, and orders keep their discounts.
    permission: {zh: 修改优惠码, en: Edit a promo code, roles: [finance]}
    audit: with_response
    parameters: [{name: id, in: path, required: true, description: The code., schema: {type: string}}]
    body: PromoTerms
    responses:
      200: {description: The code., schema: PromoCode}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  disablePromoCode:
    route: POST /api/v1/admin/promo-codes/{id}/disable
    summary: Switch a promo code off
    description: New orders cannot use it. Orders that await payment keep their discounts.
    permission: {zh: 停用优惠码, en: Switch a promo code off, roles: [finance]}
    audit: with_response
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: The code., schema: {type: string}}]
    responses:
      200: {description: The code., schema: PromoCode}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  enablePromoCode:
    route: POST /api/v1/admin/promo-codes/{id}/enable
    summary: Switch a promo code on again
    description: Its terms and uses are as they were.
    permission: {zh: 启用优惠码, en: Switch a promo code on, roles: [finance]}
    audit: with_response
    askedAgain: same
    parameters: [{name: id, in: path, required: true, description: The code., schema: {type: string}}]
    responses:
      200: {description: The code., schema: PromoCode}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

schemas:
  PromoTerms:
    type: object
    description: A term that is left out does not restrict the code.
    properties: &terms
      percent_off: {type: integer, minimum: 1, maximum: 100, description: Either this or `amount_off`.}
      amount_off:
        type: integer
        format: int64
        minimum: 1
        maximum: 100000000000
        description: Off the whole order, in minor units of the operator's currency.
      valid_from: {type: string, format: date-time, description: Orders may use it from then on.}
      valid_until: {type: string, format: date-time, description: Orders may use it before then.}
      first_travel_date: {type: string, format: date, description: No train of the order is boarded before this date.}
      last_travel_date: {type: string, format: date, description: No train of the order is boarded after this date.}
      minimum_total:
        type: integer
        format: int64
        minimum: 1
        maximum: 100000000000
        description: Of the order before the discount, in minor units.
      max_uses: {type: integer, minimum: 1, maximum: 1000000, description: By all buyers together.}
      max_uses_per_account:
        type: integer
        minimum: 1
        maximum: 1000000
        description: With this limit, guests cannot use the code.
    additionalProperties: false

  NewPromoCode:
    type: object
    required: [code]
    properties:
      code:
        type: string
        maxLength: 256
        x-max-bytes: 256
        description: 3 to 32 letters, digits and hyphens. It is stored in capitals, without spaces.
      <<: *terms
    additionalProperties: false

  PromoCode:
    type: object
    required: [code, status, uses, unpaid_uses, created_at]
    properties:
      code: {type: string}
      status: {type: string, enum: [active, scheduled, used_up, expired, disabled]}
      percent_off: {type: integer, minimum: 1, maximum: 100, description: Either this or `amount_off`.}
      amount_off: {$ref: Money}
      valid_from: {type: string, format: date-time, description: Orders may use it from then on.}
      valid_until: {type: string, format: date-time, description: Orders may use it before then.}
      first_travel_date: {type: string, format: date, description: No train of the order is boarded before this date.}
      last_travel_date: {type: string, format: date, description: No train of the order is boarded after this date.}
      minimum_total: {$ref: Money}
      max_uses: {type: integer, minimum: 1, maximum: 1000000, description: By all buyers together.}
      max_uses_per_account:
        type: integer
        minimum: 1
        maximum: 1000000
        description: With this limit, guests cannot use the code.
      uses: {type: integer, minimum: 0, description: "By paid orders, and by those that await payment."}
      unpaid_uses: {type: integer, minimum: 0, description: Those of `uses` that come back if their orders are not paid.}
      created_at: {type: string, format: date-time}

  PromoCodePage:
    type: object
    required: [promo_codes, total]
    properties:
      promo_codes: {type: array, items: {$ref: PromoCode}}
      total: {type: integer, minimum: 0, description: How many codes match.}
