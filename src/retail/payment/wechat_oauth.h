#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "platform/http_client/caller.h"
#include "retail/payment/provider.h"
#include "retail/payment/wechat_api.h"

// A service account's web authorization with the scope snsapi_base. It shows the buyer no prompt,
// and yields the openid that a JSAPI payment needs. The openid is personal data: never log or store
// it.

namespace chepiao::payment {

authorization_request wechat_authorization(wechat_settings const&,
                                           payment_id,
                                           std::string_view return_page);

// Nothing if the code is wrong, used or too old.
void fetch_wechat_openid(wechat_settings const&,
                         outbound::caller&,
                         std::string_view code,
                         told<std::optional<std::string>>);

}  // namespace chepiao::payment
