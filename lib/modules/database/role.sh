#!/bin/bash
# Serves MySQL's status on ROLE_PORT, from files that the keeper writes. `/` returns 200 on the primary and 503 elsewhere. `/online` is the
# readiness probe; an exec probe would use far more CPU.
exec perl -MIO::Socket::INET -e '
  my $server = IO::Socket::INET->new(LocalPort => $ENV{ROLE_PORT}, Listen => 128, ReuseAddr => 1) or die "port $ENV{ROLE_PORT}: $!\n";
  $SIG{ALRM} = sub { die };
  $SIG{PIPE} = "IGNORE";
  # The stop signal of the HAProxy image is USR1, and the first process of a container ignores signals without a handler.
  $SIG{TERM} = $SIG{USR1} = sub { exit };
  while (1) {
    my $client = $server->accept or next;
    my $request = "";
    eval { alarm 2; sysread $client, $request, 4096; alarm 0 };
    my ($file, $seconds, $no) = $request =~ m{^GET /online } ? ("online", 10, "Not in its group") : ("primary", 5, "Another host writes");
    my $age = time - ((stat "/run/role/$file")[9] || 0);
    syswrite $client, $age <= $seconds ? "HTTP/1.0 200 OK\r\n\r\n" : "HTTP/1.0 503 $no\r\n\r\n";
    close $client;
  }'
