#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <string>

#include "test/support/certificate_files.h"
#include "test/support/line_server.h"

namespace chepiao::test {

struct received_mail {
  std::string from;
  std::string to;
  std::string message;
  std::string credentials;  // as they came, in base64; empty: nobody signed in
  bool over_tls = false;
};

// A mail server (RFC 5321) that takes letters, or fails as it is told.
class smtp_receiver {
 public:
  enum class mood : std::uint8_t {
    takes,
    does_not_know,        // 550 for whoever it is for
    is_busy,              // 451 likewise
    is_closed,            // 554 instead of a greeting
    wrong_password,       // 535, or 530 to who has signed in before
    refuses_sender,       // 550 for whoever it is from
    refuses_sender_late,  // the same, in reply to the recipient
    hangs_up,             // in the middle of the letter
    falls_silent,         // after the letter
    breaks_off_last,      // takes the letter, and dies before it says so
  };

  // With certificates it offers STARTTLS, and a password after that.
  explicit smtp_receiver(certificate_files const* files = nullptr) : files_{files} {}

  std::uint16_t port() const { return server_.port(); }
  std::string url() const { return "smtp://localhost:" + std::to_string(port()); }
  int connections() const { return server_.connections(); }
  void be(mood next) {
    auto const guard = std::lock_guard{mutex_};
    mood_ = next;
  }

  // The next letter; waits for it. Throws after ten seconds.
  received_mail next() {
    auto lock = std::unique_lock{mutex_};
    if (!arrived_.wait_for(lock, std::chrono::seconds{10}, [&] { return !letters_.empty(); })) {
      throw std::runtime_error{"no letter came"};
    }
    auto letter = std::move(letters_.front());
    letters_.pop_front();
    return letter;
  }
  std::size_t waiting() {
    auto const guard = std::lock_guard{mutex_};
    return letters_.size();
  }

 private:
  mood now() {
    auto const guard = std::lock_guard{mutex_};
    return mood_;
  }

  void talk(wire& client) {
    if (now() == mood::is_closed) {
      client.write("554 5.3.2 not today\r\n");
      return;
    }
    client.write("220 receiver.test ESMTP\r\n");
    auto letter = received_mail{};
    while (true) {
      auto const line = client.read_line();
      auto const verb = line.substr(0, 4);
      if (verb == "EHLO") {
        client.write(abilities(client));
      } else if (verb == "STAR") {
        client.write("220 2.0.0 go ahead\r\n");
        client.start_tls(*files_);
        letter.over_tls = true;
      } else if (verb == "AUTH") {
        letter.credentials = credentials_after(line, client);
        client.write(now() == mood::wrong_password ? "535 5.7.8 wrong\r\n" : "235 2.7.0 fine\r\n");
      } else if (verb == "MAIL" && now() == mood::wrong_password) {
        client.write("530 5.7.0 sign in again\r\n");
      } else if (verb == "MAIL") {
        letter.from = between_brackets(line);
        client.write(now() == mood::refuses_sender ? "550 5.7.30 no more passwords\r\n"
                                                   : "250 2.1.0 fine\r\n");
      } else if (verb == "RCPT") {
        letter.to = between_brackets(line);
        client.write(answer_to_recipient());
      } else if (verb == "DATA") {
        client.write("354 go on\r\n");
        if (now() == mood::hangs_up) {
          client.read_line();
          return;
        }
        take(client, letter);
      } else if (verb == "QUIT") {
        client.write("221 2.0.0 bye\r\n");
        return;
      } else {
        client.write("502 5.5.1 what?\r\n");
      }
    }
  }

  std::string abilities(wire const& client) const {
    if (files_ == nullptr) {
      return "250-receiver.test\r\n250 8BITMIME\r\n";
    }
    return client.is_tls() ? "250-receiver.test\r\n250 AUTH PLAIN XOAUTH2\r\n"
                           : "250-receiver.test\r\n250 STARTTLS\r\n";
  }
  static std::string credentials_after(std::string const& line, wire& client) {
    if (auto const space = line.rfind(' '); space > std::string_view{"AUTH"}.size()) {
      return line.substr(space + 1);
    }
    client.write("334 \r\n");
    return client.read_line();
  }
  static std::string between_brackets(std::string const& line) {
    auto const open = line.find('<');
    return line.substr(open + 1, line.find('>') - open - 1);
  }
  std::string answer_to_recipient() {
    switch (now()) {
      case mood::does_not_know:
        return "550 5.1.1 no such mailbox\r\n";
      case mood::refuses_sender_late:
        return "553 5.7.1 Sender address rejected\r\n";
      case mood::is_busy:
        return "451 4.3.0 come again\r\n";
      default:
        return "250 2.1.5 fine\r\n";
    }
  }
  void take(wire& client, received_mail letter) {
    for (auto line = client.read_line(); line != "."; line = client.read_line()) {
      letter.message += (line.starts_with('.') ? line.substr(1) : line) + "\r\n";
    }
    {
      auto const guard = std::lock_guard{mutex_};
      letters_.push_back(std::move(letter));
    }
    arrived_.notify_all();
    if (now() == mood::falls_silent) {
      client.wait_for_the_end();
    }
    if (now() == mood::breaks_off_last) {
      throw hung_up{};
    }
    client.write("250 2.0.0 taken as 4711\r\n");
  }

  certificate_files const* files_;
  std::mutex mutex_;
  std::condition_variable arrived_;
  mood mood_ = mood::takes;
  std::deque<received_mail> letters_;
  line_server server_{[this](wire& client) { talk(client); }};
};

}  // namespace chepiao::test
