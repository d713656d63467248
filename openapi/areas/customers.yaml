defaults:
  tag: staff
  pool: console

operations:
  listCustomers:
    route: GET /api/v1/admin/customers
    summary: List customers
    description: Registered accounts, staff included, and walk-in guests. The audit log records whose rows were shown.
    permission: {zh: 查看客户列表, en: List customers, roles: [support]}
    priority: order_read
    audit: without_bodies
    parameters:
      - name: kind
        in: query
        required: false
        description: Only registered accounts, or only walk-in guests.
        schema: {type: string, enum: [registered, guest]}
      - name: status
        in: query
        required: false
        description: Only accounts with this status.
        schema: {type: string, enum: [active, disabled]}
      - name: from
        in: query
        required: false
        description: First day of creation, in the operator's zone.
        schema: {type: string, format: date}
      - name: until
        in: query
        required: false
        description: Last day of creation, inclusive.
        schema: {type: string, format: date}
      - name: sort
        in: query
        required: false
        description: A leading minus sorts descending.
        schema: {type: string, enum: [created_at, -created_at, username, -username], default: -created_at}
      - name: limit
        in: query
        required: false
        description: Rows in a page.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the previous page."
        schema: {type: string}
    responses:
      200:
        description: One page.
        schema:
          type: object
          required: [customers, next_cursor]
          properties:
            customers: {type: array, items: {$ref: Customer}}
            next_cursor: {type: [string, "null"], description: Null on the last page.}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  searchCustomers:
    route: POST /api/v1/admin/customer-searches
    summary: Search for customers
    description: Finds whole words of a name, or a whole document number, email, phone, username or account id. The audit log records whose rows were shown, but not
      the text.
    permission: {zh: 搜索客户, en: Search for customers, roles: [support]}
    priority: order_read
    audit: without_bodies
    askedAgain: same
    body:
      required: true
      schema:
        type: object
        required: [q]
        properties:
          q:
            type: string
            description: Case, width, Latin accents, the order of names and a missing country code do not matter.
            minLength: 1
            maxLength: 512
            x-max-bytes: 512
        additionalProperties: false
    responses:
      200:
        description: The customers of the first 100 matches.
        schema:
          type: object
          required: [customers, truncated, up_to_date]
          properties:
            customers: {type: array, items: {$ref: CustomerMatch}}
            truncated: {type: boolean, description: There are more matches.}
            up_to_date:
              type: boolean
              description: False while travellers are still being indexed, as after an upgrade or a sales peak.
    errors: [BadRequest, Unauthenticated, Forbidden, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getCustomer:
    route: GET /api/v1/admin/customers/{id}
    summary: View a customer
    description: The access is logged.
    permission: {zh: 查看客户资料, en: View a customer, roles: [support]}
    priority: order_read
    audit: without_bodies
    parameters: [{name: id, in: path, required: true, description: The customer's `account_id`., schema: {type: string}}]
    responses:
      200: {description: The customer., schema: CustomerDetail}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  setCustomerStatus:
    route: PUT /api/v1/admin/customers/{id}/status
    summary: Disable or enable a customer
    description: Disabling ends the account's sessions, refuses sign-in with `account_disabled`, pauses its watch jobs and stops its API keys.
      Its tickets stay valid. Refused for one's own account (`own_account`), the last administrator (`last_administrator`) and an account
      with permissions that the caller lacks (`more_privileged_account`).
    permission: {zh: 停用或启用客户账号, en: Disable or enable a customer, roles: [support]}
    priority: money
    audit: status_only
    pool: none
    parameters: [{name: id, in: path, required: true, description: The customer's `account_id`., schema: {type: string}}]
    body:
      required: true
      schema:
        type: object
        required: [status]
        properties:
          status: {type: string, enum: [active, disabled]}
        additionalProperties: false
    responses:
      204: {description: The account has this status.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  exportCustomerData:
    route: GET /api/v1/admin/customers/{id}/data
    summary: Export one customer's data
    description: The file that the customer gets from `/api/v1/me/data`. The access is logged.
    permission: {zh: 导出单个客户的数据, en: Export one customer's data, roles: [support]}
    priority: order_read
    audit: without_bodies
    parameters: [{name: id, in: path, required: true, description: The customer's `account_id`., schema: {type: string}}]
    responses:
      200: {description: Names and documents are unmasked., schema: PersonalData}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  exportCustomers:
    route: GET /api/v1/admin/customer-export
    summary: Export the customer list
    description: Refused with `invalid_field` (`from`) beyond 1,000,000 rows or 64 MB; export shorter periods then.
    permission: {zh: 导出客户列表, en: Export the customer list, roles: []}
    priority: order_read
    audit: without_bodies
    pool: reports
    parameters:
      - name: kind
        in: query
        required: false
        description: Only registered accounts, or only walk-in guests.
        schema: {type: string, enum: [registered, guest]}
      - name: status
        in: query
        required: false
        description: Only accounts with this status.
        schema: {type: string, enum: [active, disabled]}
      - name: from
        in: query
        required: false
        description: First day of creation, in the operator's zone.
        schema: {type: string, format: date}
      - name: until
        in: query
        required: false
        description: Last day of creation, inclusive.
        schema: {type: string, format: date}
      - name: sort
        in: query
        required: false
        description: A leading minus sorts descending.
        schema: {type: string, enum: [created_at, -created_at, username, -username], default: -created_at}
      - name: format
        in: query
        required: true
        description: The file format.
        schema: {type: string, enum: [csv, xlsx]}
      - name: lang
        in: query
        required: false
        description: The language of the headings.
        schema: {type: string, enum: [zh, en], description: "Default: `zh` for an operator in China or whose shop is Chinese first, otherwise `en`."}
    responses:
      200:
        description: The spreadsheet.
        content:
          text/csv: {schema: {type: string, format: binary}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  eraseCustomer:
    route: DELETE /api/v1/admin/customers/{id}
    summary: Erase a customer
    description: Erases the account, its contact details, travellers, watch jobs and order notes. Orders and invoices stay. Refused while an
      order is open (`journeys_ahead`) and for staff and API clients (`account_has_role`). Refused for one's own account (`own_account`),
      the last administrator (`last_administrator`) and an account with permissions that the caller lacks (`more_privileged_account`).
    permission: {zh: 永久删除客户, en: Delete a customer permanently, roles: []}
    priority: money
    audit: status_only
    parameters:
      - {name: id, in: path, required: true, description: The customer's `account_id`., schema: {type: string}}
      - name: forfeit
        in: query
        required: false
        description: Without it, an account with a balance or credit is refused as `account_holds_value`.
        schema: {type: boolean, default: false}
    responses:
      204: {description: Erased.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  Customer:
    type: object
    required: [account_id, kind, status, username, name, email, email_confirmed, phone, language, staff, created_at, disabled_at]
    properties: &customer
      account_id: {type: string, pattern: "^[0-9a-f]{16}$"}
      kind:
        type: string
        description: A guest belongs to one counter sale and cannot sign in.
        enum: [registered, guest, api_client]
      status: {type: string, enum: [active, disabled]}
      username: {type: string, description: "Of a guest: `guest:` and the id."}
      name: {type: [string, "null"], description: The name of the account's first traveller who is not a child.}
      email: {type: [string, "null"], description: Null when there is none.}
      email_confirmed: {type: boolean, description: Never true for a guest.}
      phone: {type: [string, "null"], description: In E.164 form.}
      language: {type: string, enum: [zh, en, de, fr, es]}
      staff: {type: boolean, description: The account has a role.}
      created_at: {type: string, format: date-time}
      disabled_at: {type: [string, "null"], description: Null while the account is active., format: date-time}

  CustomerMatch:
    type: object
    required: [account_id, kind, status, username, name, email, email_confirmed, phone, language, staff, created_at, disabled_at, matched]
    properties:
      <<: *customer
      matched:
        type: string
        description: The field that matched.
        enum: [account_id, username, email, phone, document, name]
      matched_name: {type: string, description: The traveller whose name or document matched.}

  CustomerDetail:
    type: object
    required:
      [
        account_id,
        kind,
        status,
        username,
        name,
        email,
        email_confirmed,
        phone,
        language,
        staff,
        created_at,
        disabled_at,
        travellers
      ]
    properties:
      <<: *customer
      travellers:
        type: array
        items:
          type: object
          required: [name, document_type, document_number, type]
          properties:
            name: {type: string}
            document_type: {description: Null without a document., oneOf: [{$ref: DocumentType}, {type: "null"}]}
            document_number: {type: string, description: Masked.}
            type: {$ref: PassengerType}
        description: The oldest 200 of the account's list.
