#pragma once

#include <future>
#include <string>
#include <utility>

#include "platform/http_client/caller.h"
#include "test/support/line_server.h"

namespace chepiao::outbound::test {

using outcome = std::expected<answer, no_answer>;

inline std::future<outcome> begin(caller& out, call asked) {
  auto told = std::promise<outcome>{};
  auto future = told.get_future();
  out.send(std::move(asked),
           [t = std::move(told)](outcome got) mutable { t.set_value(std::move(got)); });
  return future;
}

inline outcome ask(caller& out, call asked) {
  return begin(out, std::move(asked)).get();
}

inline no_answer why_not(outcome const& got) {
  return got ? throw std::logic_error{"there is an answer: " + std::to_string(got->status)}
             : got.error();
}

// Reads one request, head and body, and answers with these bytes.
inline chepiao::test::line_server::talk replying(std::string bytes,
                                                 std::string* request = nullptr) {
  return [bytes, request](chepiao::test::wire& client) {
    auto text = std::string{};
    auto length = std::size_t{0};
    for (auto line = client.read_line(); !line.empty(); line = client.read_line()) {
      text += line + "\n";
      if (line.starts_with("Content-Length: ")) {
        length = std::stoul(line.substr(16));
      }
    }
    text += "\n" + client.read(length);
    if (request != nullptr) {
      *request = text;
    }
    client.write(bytes);
  };
}

}  // namespace chepiao::outbound::test
