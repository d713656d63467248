#include "server/v1/session_text.h"

#include <utility>

#include "platform/text/json_text.h"
#include "server/common/answers.h"

namespace chepiao::api::v1 {

void append_session(std::string& out, session const& opened) {
  out += "\"token\":";
  append_quoted(out, opened.token);
  out += ",\"expires_at\":";
  append_time(out, opened.expires_at, seconds{0});
  if (!opened.refresh_token.empty()) {
    out += ",\"refresh_token\":";
    append_quoted(out, opened.refresh_token);
  }
}

http::response told_session(result<session> const& opened) {
  if (!opened) {
    return refused(opened.error());
  }
  auto out = std::string{"{"};
  append_session(out, *opened);
  return private_json(201, std::move(out) + '}');
}

}  // namespace chepiao::api::v1
