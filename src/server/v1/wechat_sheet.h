#pragma once

#include "contract/schemas/WeChatAuthorization.h"
#include "contract/schemas/WeChatSheet.h"
#include "server/endpoint/async_result.h"
#include "server/endpoint/context.h"

namespace chepiao::api::v1 {

// The second step of a payment inside WeChat. The payment must be the caller's, and the state the
// one that was issued for it, so an authorization's return address is useless to anybody else.
async_result<contract::WeChatSheet> open_wechat_sheet(request_context const&,
                                                      contract::WeChatAuthorization const&);

}  // namespace chepiao::api::v1
