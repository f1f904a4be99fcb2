#!/usr/bin/perl
# Relays connections between TCP and a Unix socket, which is the only path between a workstation and a pod.
# Usage: relay.pl LISTEN TARGET. An address is HOST:PORT or the path of a socket.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;
use IO::Socket::UNIX;

my ($listen, $target) = @ARGV;
$| = 1;
$SIG{CHLD} = 'IGNORE';
my $server = $listen =~ m{^/}
    ? IO::Socket::UNIX->new(Local => $listen, Listen => 16)
    : IO::Socket::INET->new(LocalAddr => $listen, Listen => 16);
$server or die "cannot listen on $listen: $!";
printf "Forwarding from 127.0.0.1:%d -> 2379\n", $server->sockport if $listen !~ m{^/};

while (1) {
    my $client = $server->accept or next;
    next if fork;
    close $server;
    my $upstream = $target =~ m{^/} ? IO::Socket::UNIX->new(Peer => $target) : IO::Socket::INET->new(PeerAddr => $target);
    $upstream or exit 1;
    my $sockets = IO::Select->new($client, $upstream);
    while (my @ready = $sockets->can_read) {
        for my $from (@ready) {
            sysread($from, my $data, 65536) or exit 0;
            print { $from == $client ? $upstream : $client } $data;
        }
    }
    exit 0;
}
