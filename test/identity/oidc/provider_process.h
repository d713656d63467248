#pragma once

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <charconv>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "platform/http_client/caller.h"
#include "test/support/http_client.h"

namespace chepiao::test {

struct web_address {
  std::uint16_t port = 0;
  std::string host;  // with the port
  std::string target;
};

inline web_address address_in(std::string_view url) {
  auto const host = url.substr(std::string_view{"http://"}.size());
  auto const slash = std::min(host.find('/'), host.size());
  auto const colon = host.find(':');
  auto out = web_address{.host = std::string{host.substr(0, slash)},
                         .target = std::string{slash < host.size() ? host.substr(slash) : "/"}};
  std::from_chars(host.data() + colon + 1, host.data() + slash, out.port);
  return out;
}

// Calls this machine, and answers within the call.
class local_caller final : public outbound::caller {
 public:
  void send(outbound::call asked, on_answer done) override {
    ++calls;
    if (!is_reachable) {
      return done(std::unexpected{outbound::no_answer::unreachable});
    }
    auto const to = address_in(asked.url);
    auto text = asked.method + " " + to.target + " HTTP/1.1\r\nHost: " + to.host + "\r\n";
    for (auto const& [name, value] : asked.headers) {
      text += name + ": " + value + "\r\n";
    }
    auto client = http_client{to.port};
    client.send(text + "Content-Length: " + std::to_string(asked.body.size()) + "\r\n\r\n" +
                asked.body);
    auto got = client.receive();
    done(outbound::answer{
        .status = got.status, .headers = std::move(got.headers), .body = std::move(got.body)});
  }

  int calls = 0;
  bool is_reachable = true;
};

// test/provider/provider.mjs while this lives.
class provider_process {
 public:
  explicit provider_process(char const* algorithm) {
    auto in = std::array<int, 2>{};
    auto out = std::array<int, 2>{};
    if (::pipe2(in.data(), O_CLOEXEC) != 0 || ::pipe2(out.data(), O_CLOEXEC) != 0) {
      throw std::runtime_error{"no pipe"};
    }
    child_ = ::fork();
    if (child_ == 0) {
      ::dup2(in[0], STDIN_FILENO);
      ::dup2(out[1], STDOUT_FILENO);
      ::execlp("node", "node", CHEPIAO_SOURCE_DIR "/test/provider/provider.mjs", algorithm,
               nullptr);
      ::_exit(127);
    }
    ::close(in[0]);
    ::close(out[1]);
    its_input_ = in[1];
    read_addresses(out[0]);
    ::close(out[0]);
  }
  ~provider_process() {
    ::close(its_input_);  // it ends by that
    ::waitpid(child_, nullptr, 0);
  }
  provider_process(provider_process const&) = delete;
  provider_process& operator=(provider_process const&) = delete;

  std::string const& issuer() const { return issuer_; }

  // Where somebody's browser ends up after they signed in.
  std::string sign_in(std::string const& user, std::string const& url) const {
    auto escaped = std::string{};
    for (auto const c : url) {
      escaped += c == '&' ? "%26" : c == '%' ? "%25" : c == '+' ? "%2B" : std::string{c};
    }
    return asked("GET", "/?user=" + user + "&url=" + escaped);
  }
  void rotate_keys() const { asked("POST", "/rotate"); }

 private:
  void read_addresses(int from) {
    auto line = std::string{};
    for (auto c = char{}; ::read(from, &c, 1) == 1 && c != '\n';) {
      line += c;
    }
    if (line.empty()) {
      throw std::runtime_error{"the provider does not start: npm ci in test/provider"};
    }
    auto const told = boost::json::parse(line);
    issuer_ = told.at("issuer").as_string();
    browser_ = told.at("browser").to_number<std::uint16_t>();
  }
  std::string asked(std::string const& method, std::string const& target) const {
    auto got = http_client{browser_}.request(method, target, "", {});
    if (got.status != 200) {
      throw std::runtime_error{got.body};
    }
    return got.body;
  }

  pid_t child_ = 0;
  int its_input_ = -1;
  std::string issuer_;
  std::uint16_t browser_ = 0;
};

}  // namespace chepiao::test
