defaults:
  tag: staff
  pool: agency

operations:
  listPrices:
    route: GET /api/v1/admin/agency/prices
    summary: List task prices
    permission: {zh: 查看任务价格, en: List task prices, roles: [finance, auditor], scoped: true}
    responses:
      200: {description: Done., schema: AgencyPrices}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getMemberPriceList:
    route: GET /api/v1/admin/agency/members/{name}/price-list
    summary: What each operation costs a user now
    permission: {zh: 查看用户的价目表, en: View a user's price list, roles: [finance, auditor], scoped: true}
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyPriceList}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addPrice:
    route: POST /api/v1/admin/agency/prices
    summary: Add a task price
    permission: {zh: 添加任务价格, en: Add a task price, roles: [finance], scoped: true}
    audit: with_summary
    askedAgain: same
    body: AgencyPriceWish
    responses:
      201: {description: Done., schema: AgencyPrice}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changePrice:
    route: PUT /api/v1/admin/agency/prices/{id}
    summary: Change a task price
    permission: {zh: 修改任务价格, en: Change a task price, roles: [finance], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A price_id., schema: {type: string}}]
    body: AgencyPriceWish
    responses:
      200: {description: Done., schema: AgencyPrice}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  dropPrice:
    route: DELETE /api/v1/admin/agency/prices/{id}
    summary: Delete a task price
    permission: {zh: 删除任务价格, en: Delete a task price, roles: [finance], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A price_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  listAgencySettings:
    route: GET /api/v1/admin/agency/settings
    summary: List agency settings
    permission: {zh: 查看代理设置, en: View agency settings, roles: [auditor, technician], scoped: true}
    queryName: AgencySettingQuery
    parameters:
      - name: scope
        in: query
        required: false
        description: "The part of the operator; left out: the whole."
        schema: {type: string}
    responses:
      200: {description: Done., schema: AgencySettings}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  setAgencySetting:
    route: PUT /api/v1/admin/agency/settings/{name}
    summary: Change an agency setting
    permission: {zh: 修改代理设置, en: Change agency settings, roles: [technician], scoped: true}
    queryName: AgencySettingQuery
    audit: with_summary
    parameters:
      - {name: name, in: path, required: true, description: A setting's key., schema: {type: string}}
      - name: scope
        in: query
        required: false
        description: "The part of the operator; left out: the whole."
        schema: {type: string}
    body: AgencySettingWish
    responses:
      200: {description: Done., schema: AgencySetting}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  clearAgencySetting:
    route: DELETE /api/v1/admin/agency/settings/{name}
    summary: Reset an agency setting to its inherited value
    permission: {zh: 恢复代理默认设置, en: Reset agency settings, roles: [technician], scoped: true}
    queryName: AgencySettingQuery
    audit: with_summary
    parameters:
      - {name: name, in: path, required: true, description: A setting's key., schema: {type: string}}
      - name: scope
        in: query
        required: false
        description: "The part of the operator; left out: the whole."
        schema: {type: string}
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  AgencyPrice:
    type: object
    required: [price_id, user, scope, office, type, charged, tiers, from, until]
    properties:
      price_id: {type: string}
      user: {type: string}
      scope: {type: string}
      office: {type: [string, "null"]}
      type: {type: [string, "null"]}
      charged: {type: string, enum: [on_success, always, free]}
      tiers:
        type: array
        items: {$ref: AgencyPriceTier}
      from: {type: [string, "null"], format: date-time}
      until: {type: [string, "null"], format: date-time}

  AgencyPrices:
    type: object
    required: [prices]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      prices: {type: array, items: {$ref: AgencyPrice}}

  AgencyPriceWish:
    type: object
    required: [charged, tiers]
    properties:
      user: {type: string, x-max-bytes: 160}
      scope: {type: string, x-max-bytes: 160}
      office: {type: string, pattern: "^[A-Z]{3}[0-9]{3}$", description: Three capital letters and three digits.}
      type:
        type: string
        enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      charged: {type: string, enum: [on_success, always, free]}
      tiers:
        type: array
        items:
          type: object
          required: [from, fee]
          properties:
            fee:
              type: string
              pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
              description: 'Agency money, with four decimals: "12.3400".'
              x-max-bytes: 160
            from: {type: integer, description: Tasks before this one in the month., minimum: 0, maximum: 1000000000}
        maxItems: 16
        x-unindexed: true
      from: {type: string, format: date-time, x-max-bytes: 160}
      until: {type: string, format: date-time, x-max-bytes: 160}

  AgencySetting:
    type: object
    required: [key, value, standard, unit, for_parts, from, text_zh, text_en]
    properties:
      key: {type: string}
      value: {type: string}
      standard: {type: string}
      unit: {type: string}
      for_parts: {type: boolean}
      from: {type: [string, "null"], description: Where it was set.}
      text_zh: {type: string}
      text_en: {type: string}
      choices: {type: array, items: {type: string}}
      least: {type: string}
      most: {type: string}
      by: {type: string}
      at: {type: string, format: date-time}

  AgencySettings:
    type: object
    required: [settings]
    properties:
      settings: {type: array, items: {$ref: AgencySetting}}

  AgencySettingWish:
    type: object
    required: [value]
    properties:
      value: {type: string, x-max-bytes: 160}
  AgencyPriceTier:
    type: object
    required: [from, fee]
    properties:
      from: {type: integer, description: Tasks before this one in the month.}
      fee:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
