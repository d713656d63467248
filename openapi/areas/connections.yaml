defaults:
  tag: staff
  priority: money
  pool: console
  access: person

operations:
  listConnections:
    route: GET /api/v1/admin/connections
    summary: The site's address, payment providers, mail, sign-on and backups, and the go-live checklist
    permission: {zh: 查看上线设置, en: View the go-live settings, roles: []}
    responses:
      200: {description: Secrets are never included., schema: Connections}
    errors: [Unauthenticated, Forbidden, Unavailable]

  saveConnection:
    route: PUT /api/v1/admin/connections/{name}
    summary: Test a section, store it and put it in force
    description: If the test fails, nothing changes. The site's address is stored without a test, because a server may be unable to reach it.
      Saving a payment provider turns the sandbox off. A change that takes the shop out of test mode also does `endTestSales`.
    permission: {zh: 修改支付、邮件、登录和备份设置（可取得全部权限）, en: "Change payments, mail, sign-on and backups (gives full control)", roles: []}
    freshSignIn: true
    audit: with_summary
    parameters:
      - &section {name: name, in: path, required: true, description: "A `name` of the list.", schema: {type: string}}
    body: ConnectionInput
    responses:
      200: {description: All sections., schema: Connections}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  testConnection:
    route: POST /api/v1/admin/connections/{name}/test
    summary: Test a section against its service without storing it
    permission: {zh: 测试上线设置, en: Test the go-live settings, roles: []}
    audit: with_summary
    askedAgain: another
    parameters: [*section]
    body: ConnectionInput
    responses:
      204: {description: The test passed.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  removeConnection:
    route: DELETE /api/v1/admin/connections/{name}
    summary: Delete a section with its secrets
    description: A payment provider is refused while it has open payments or due refunds. To stop new payments and keep refunding, save
      `only_refunds` instead.
    permission: {zh: 删除上线设置, en: Remove go-live settings, roles: []}
    freshSignIn: true
    audit: with_summary
    parameters: [*section]
    responses:
      200: {description: All sections., schema: Connections}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  takeOver:
    route: POST /api/v1/admin/take-over
    summary: Sell from this server, and make it the off-site copy's writer
    description: Ends a `standby`, and does nothing otherwise. Make sure first that no other server sells. The copy's later sales stay missing here,
      and are listed in `unshared_sales` and the restore report.
    permission: {zh: 由本服务器接管售票, en: Take sales over from another server, roles: []}
    freshSignIn: true
    audit: with_summary
    askedAgain: same
    responses:
      200: {description: All sections., schema: Connections}
    errors: [Unauthenticated, Forbidden, Conflict, Unavailable]

  dismissMissingSales:
    route: DELETE /api/v1/admin/missing-sales
    summary: Record that the sales which a take-over left behind are settled
    description: Ends their list in `unshared_sales`, the alert and the staff's banner. The restore report keeps them.
    permission: {zh: 将接管后缺失的销售标记为已处理, en: Mark the sales missing after a take-over as settled, roles: []}
    audit: with_summary
    responses:
      200: {description: All sections., schema: Connections}
    errors: [Unauthenticated, Forbidden, Conflict, Unavailable]

  listTestSales:
    route: GET /api/v1/admin/test-sales
    summary: List the test orders that going live would end
    permission: {zh: 查看测试订单, en: List test sales, roles: []}
    responses:
      200: {description: Those that still hold a seat or a value., schema: TestSales}
    errors: [Unauthenticated, Forbidden, Unavailable]

  endTestSales:
    route: DELETE /api/v1/admin/test-sales
    summary: End the test orders and free their seats
    description: Tickets, passes and unspent gift cards are refunded in full, and waitlist requests are cancelled. The shop's mode stays as it is.
    permission: {zh: 作废全部测试订单, en: End all test sales, roles: []}
    audit: with_summary
    responses:
      204: {description: None is left.}
    errors: [Unauthenticated, Forbidden, Conflict, Unavailable]

  createPreviewLink:
    route: POST /api/v1/admin/preview-links
    summary: Make a link that lets its holder pay with test money
    description: It works for seven days, and only while the shop is in test mode.
    permission: {zh: 生成预览链接, en: Make a preview link, roles: []}
    audit: with_summary
    askedAgain: another
    responses:
      200: {description: The link., schema: PreviewLink}
    errors: [Unauthenticated, Forbidden, Unavailable]

  listBackups:
    route: GET /api/v1/admin/backups
    summary: List the backups in the backup folder
    permission: {zh: 查看备份, en: List backups, roles: []}
    responses:
      200: {description: "The newest 100, newest first.", schema: Backups}
    errors: [Unauthenticated, Forbidden, Unavailable]

  startBackup:
    route: POST /api/v1/admin/backups
    summary: Start a backup now
    description: After the day's scheduled backup it is an extra one, which replaces no scheduled one.
    permission: {zh: 立即备份, en: Back up now, roles: []}
    audit: with_summary
    askedAgain: another
    responses:
      202: {description: "It is done when the list no longer says `running`.", schema: Backups}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  acceptBackupFolder:
    route: POST /api/v1/admin/backups/accept-folder
    summary: Use the backup folder although it is `missing` or `foreign`, and start a backup
    description: For a new disk, or a folder whose installation is gone. Other installations' backups stay in it.
    permission: {zh: 确认使用新的备份磁盘, en: Accept a new backup disk, roles: []}
    freshSignIn: true
    audit: with_summary
    askedAgain: another
    responses:
      202: {description: "The backup is done when the list no longer says `running`.", schema: Backups}
    errors: [Unauthenticated, Forbidden, Conflict, Unavailable]

  downloadBackup:
    route: GET /api/v1/admin/backups/{name}/archive
    summary: Download a part of a backup as a tar archive
    description: The archive holds all data and its keys. Append the parts until you have the backup's `size`.
    permission: {zh: 下载备份（含全部数据和密钥）, en: Download a backup (all data and its keys), roles: []}
    freshSignIn: true
    audit: by_handler
    parameters:
      - {name: name, in: path, required: true, schema: {type: string}}
      - {name: offset, in: query, description: The number of bytes that you already have., schema: {type: integer, minimum: 0, default: 0}}
    responses:
      200: {description: "Up to 2 MiB, and nothing after the end.", content: {application/x-tar: {schema: {type: string, format: binary}}}}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  ConnectionInput:
    type: object
    required: [values]
    additionalProperties: false
    properties:
      values:
        type: object
        description: Texts by field name. A field that is left out keeps its value, and an empty text clears it.
        additionalProperties: {type: string, minLength: 0, maxLength: 16384}
      send_to: {type: string, maxLength: 254, description: "For `mail`: the test also sends an email to this address. For `sms`: the number of the test message."}

  Connections:
    type: object
    required: [site, sections, checklist]
    additionalProperties: false
    properties:
      site: {type: string, description: The address that links use now.}
      sections: {type: array, items: {$ref: ConnectionSection}}
      checklist: {type: array, items: {$ref: GoLiveStep}}

  TestSales:
    type: object
    required: [tickets, passes, gift_cards, waitlist_requests, order_count, orders]
    additionalProperties: false
    properties:
      tickets: {type: integer}
      passes: {type: integer}
      gift_cards: {type: integer}
      waitlist_requests: {type: integer}
      order_count: {type: integer, description: With unpaid orders that have a test voucher or pass.}
      orders:
        type: array
        description: The first 20.
        items:
          type: object
          required: [order_id, reference, created_at]
          additionalProperties: false
          properties:
            order_id: {type: string}
            reference: {type: string}
            created_at: {type: string, format: date-time}

  PreviewLink:
    type: object
    required: [url, token, expires_at]
    additionalProperties: false
    properties:
      url: {type: string}
      token: {type: string, description: What a program sends as `preview` with a payment.}
      expires_at: {type: string, format: date-time}

  GoLiveStep:
    type: object
    required: [name, done]
    additionalProperties: false
    properties:
      name: {type: string, enum: [timetable, fares, site, https, mail, payments, test_mode, backups, second_factor, tax, seller_address, terms, tax_distances]}
      done: {type: boolean}

  ConnectionSection:
    type: object
    required: [name, active, stored, fields, warnings]
    additionalProperties: false
    properties:
      name: {type: string, enum: [site, mail, stripe, alipay, wechat_pay, sandbox, sign_on, backups, offsite, heartbeat, sms]}
      active: {type: boolean, description: It is in use.}
      stored: {type: boolean, description: It was saved in the console.}
      fields: {type: array, items: {$ref: ConnectionField}}
      warnings:
        type: array
        items:
          type: string
          enum: [site_required, links_need_site, guests_need_mail, mail_to_folder, test_keys, test_keys_unused, wrong_currency, only_refunds, provider_connected, backups_beside_data, backups_paused, copy_beside_data, copy_keeps_versions]
      overridden_by: {type: string, description: The flag that takes precedence over the stored values.}
      problem: {type: string, description: Why the stored values could not be put in force.}
      callback_url: {type: string, description: The webhook or redirect address for the provider.}
      copy: {$ref: OffsiteCopy}

  OffsiteCopy:
    type: object
    description: The state of the off-site copy, while it is on.
    additionalProperties: false
    properties:
      copied_until: {type: string, format: date-time, description: "A restore would have everything up to this moment. Absent until the server has copied all its data once since its start."}
      error: {type: string, description: Why the last attempt failed.}
      damage: {type: string, description: "What the last check found missing or damaged, and the server replaces."}
      standby:
        type: string
        enum: [behind, copied, from_backup, restored]
        description: "Why the server is read-only. `behind`: the copy has later data. `copied`: its folder is a copy of another. `from_backup`: it was
          restored from a backup. `restored`: it was restored from the copy, and the old server has not stopped."
      other_server_at: {type: string, format: date-time, description: "On standby: when another server last wrote to the copy. A running one does so every minute."}
      unshared_sales: {type: array, items: {$ref: UnsharedSale}, description: "On standby: what only this server or only the copy has. Otherwise: what take-overs have left behind."}
      truncated: {type: boolean, description: There may be more of these.}

  UnsharedSale:
    type: object
    required: [order_id, reference, at, kind, on_this_server]
    additionalProperties: false
    properties:
      order_id: {type: string}
      reference: {$ref: OrderReference}
      at: {type: string, format: date-time}
      kind: {type: string, enum: [sale, refund]}
      on_this_server: {type: boolean, description: "True if only this server has it, and false if only the copy has."}

  ConnectionField:
    type: object
    required: [name, type, secret, required, advanced, choices, value, is_set]
    additionalProperties: false
    properties:
      name: {type: string}
      type: {type: string, enum: [text, url, lines, flag, choice, number, time], description: "A flag is `true` or `false`, and a time is HH:MM."}
      secret: {type: boolean}
      required: {type: boolean}
      advanced: {type: boolean}
      choices: {type: array, items: {type: string}}
      value: {type: string, description: "The stored value, or else the default. Empty for a secret."}
      is_set: {type: boolean}

  Backups:
    type: object
    required: [folder, folder_state, kept, running, backups]
    additionalProperties: false
    properties:
      folder: {type: string, description: "On the server; in a cluster, on the leader."}
      folder_state:
        type: string
        enum: [ready, missing, foreign]
        description: "`missing`: the disk that held the backups is not there. `foreign`: it is another installation's. Backups fail in both."
      kept:
        type: object
        description: How many backups of each generation are kept.
        required: [days, weeks, months, extra]
        additionalProperties: false
        properties:
          days: {type: integer}
          weeks: {type: integer}
          months: {type: integer}
          extra: {type: integer}
      running: {type: boolean}
      backups: {type: array, items: {$ref: Backup}}
      failure: {type: string, description: Why the last backup failed.}

  Backup:
    type: object
    required: [name, made_at, generation, size]
    additionalProperties: false
    properties:
      name: {type: string}
      made_at: {type: string, format: date-time}
      generation: {type: string, enum: [extra, daily, weekly, monthly], description: The longest reason to keep it.}
      size: {type: integer, description: "Of its archive, in bytes."}
